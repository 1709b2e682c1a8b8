package org.corelink.job.reservation;

import static org.corelink.job.reservation.ReservationSyntax.COUNT;
import static org.corelink.job.reservation.ReservationSyntax.FROM;
import static org.corelink.job.reservation.ReservationSyntax.NODE;
import static org.corelink.job.reservation.ReservationSyntax.NOTE;
import static org.corelink.job.reservation.ReservationSyntax.SEARCH;
import static org.corelink.ui.terminal.CommandException.usage;
import static org.corelink.ui.terminal.CommandSyntax.JSON;

import java.time.Instant;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.shared.text.TypedEnd;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;

/**
 * What {@code corelink reserve} asks for.
 *
 * @param count the number of GPUs
 * @param gpus their indexes; empty to let CoreLink choose
 * @param search which GPUs are suitable; empty for all
 */
record ReserveOptions(
        int count,
        List<Integer> gpus,
        Optional<String> node,
        String search,
        TypedPeriod period,
        String note,
        boolean firm,
        boolean json) {

    private static final String EXAMPLE = "corelink reserve -n 2 --until 18:00";

    static ReserveOptions of(CommandArguments arguments, Instant now, ZoneRules zone) throws CommandException {
        List<String> counts = arguments.wordsWith(COUNT);
        if (counts.size() > 1) {
            throw usage("Unexpected argument \"" + counts.get(1) + "\". Example: " + EXAMPLE + " --node ws3");
        }
        List<Integer> gpus = ReservationSyntax.gpus(arguments);
        int count = counts.isEmpty() ? Math.max(1, gpus.size()) : count(counts.getFirst());
        if (!gpus.isEmpty() && (count != gpus.size() || arguments.has(SEARCH))) {
            throw usage("--gpu names the GPUs, so it can't be combined with -n or --search.");
        }
        return new ReserveOptions(
                count,
                gpus,
                arguments.get(NODE),
                arguments.get(SEARCH).orElse(""),
                period(arguments, now, zone),
                arguments.get(NOTE).orElse(""),
                arguments.has(ReservationSyntax.FIRM),
                arguments.has(JSON));
    }

    private static int count(String text) throws CommandException {
        if (text.matches("0*[1-9][0-9]{0,2}")) {
            return Integer.parseInt(text);
        }
        throw usage("\"" + text + "\" isn't a number of GPUs. "
                + (text.matches("0|[0-9]{1,3}[,-][0-9,-]{1,99}")
                        ? "To choose GPUs by index, use --gpu " + text
                        : "Example: " + EXAMPLE + " --node ws3"));
    }

    private static TypedPeriod period(CommandArguments arguments, Instant now, ZoneRules zone) throws CommandException {
        Map.Entry<TypedEnd, String> end = ReservationSyntax.end(arguments)
                .orElseThrow(() -> usage(
                        "Say when the reservation ends. Examples: --until 18:00, --until 'tomorrow 9:00', --for 2h"));
        Optional<String> from = arguments.get(FROM).filter(text -> !text.equalsIgnoreCase("now"));
        try {
            return from.isPresent()
                    ? TypedPeriod.read(from.get(), end.getKey(), end.getValue(), now, zone)
                    : TypedPeriod.read(end.getKey(), end.getValue(), now, zone);
        } catch (IllegalArgumentException e) {
            throw usage(e.getMessage() + ".");
        }
    }
}
