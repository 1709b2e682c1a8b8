package org.corelink.feature.usage;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.feature.usage.report.EnergyPrices;
import org.corelink.shared.Impure;
import org.corelink.shared.text.TypedDay;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The command that sets the price of energy. */
@Impure
record PriceCommand(EnergyPrices prices) {
    private static final Parameter PRICE = Parameter.required("price", "price per kWh, such as 0.30EUR");
    private static final Parameter FROM = Parameter.optional("from", "first day the price applies; default: today");

    AdminCommand command() {
        return new AdminCommand(
                        "price",
                        Effect.CHANGES,
                        "Sets the electricity price for the whole cluster.",
                        List.of(PRICE, FROM),
                        this::run)
                .checkedBy(PriceCommand::check)
                .onPage("/usage");
    }

    private static void check(Arguments arguments) throws InvalidArgumentException {
        try {
            var _ = day(arguments);
            var _ = EnergyPrice.parse(arguments.required(PRICE.name()));
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentException(failure(e));
        }
    }

    private static LocalDate day(Arguments arguments) {
        return TypedDay.read(arguments.get(FROM.name()).orElse(""), Instant.now(), ZoneId.systemDefault());
    }

    private static String failure(Exception cause) {
        return "Couldn't save the price: " + cause.getMessage() + ".";
    }

    private CommandResult run(Arguments arguments) {
        try {
            LocalDate day = day(arguments);
            return CommandResult.ok("Electricity costs " + prices.set(arguments.required(PRICE.name()), day) + ".");
        } catch (IllegalArgumentException | IOException e) {
            return CommandResult.failed(failure(e));
        }
    }
}
