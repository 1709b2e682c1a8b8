package org.corelink.feature.model;

import org.corelink.node.usage.ServedModel;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;

/** The list of served models for programs. */
final class ModelJson {
    private static final long BYTES_PER_MIB = 1 << 20;
    private static final long SECONDS_PER_MINUTE = 60;

    private ModelJson() {}

    static byte[] of(ModelListing listing) {
        return JsonFields.document(json -> json.objects("models", listing.models(), ModelJson::write)
                .objects("idleServers", listing.idleServers(), ModelJson::writeServer)
                .objects(
                        "unlisted",
                        listing.unlisted(),
                        (each, rest) -> each.text("node", rest.node().id().value())
                                .text("host", rest.node().name())
                                .number("count", rest.count())));
    }

    private static void writeServer(JsonFields json, ModelLine line) {
        json.text("engine", line.engine())
                .text("node", line.node().id().value())
                .text("host", line.node().name())
                .text("address", line.address())
                .flag("addressConfirmed", line.address().isEmpty() ? null : (Boolean) line.isAddressConfirmed())
                .text(
                        "reach",
                        switch (line.model().access().reach()) {
                            case NODE -> "node";
                            case NETWORK, ONE_ADDRESS -> "network";
                            case UNKNOWN, WORKERS, HEADLESS -> "";
                        })
                .flag("needsKey", line.model().access().needsKey())
                .text("remark", line.remark());
    }

    private static void write(JsonFields json, ModelLine line) {
        ServedModel model = line.model();
        writeServer(json.text("name", model.name()), line);
        json.numbers("gpus", model.placement().gpus())
                .text("user", line.user())
                .text("use", line.use())
                .flag("asleep", model.use().isAsleep())
                .number("requestsRunning", model.use().running())
                .number("requestsWaiting", model.use().waiting())
                .number("tokensPerSecond", model.use().tokensPerSecond())
                .number("idleSeconds", times(model.use().quietMinutes(), SECONDS_PER_MINUTE))
                .number("memoryUsedBytes", times(model.placement().memoryMiB(), BYTES_PER_MIB))
                .number("cpuPercent", model.placement().cpuPercent())
                .number("wattHoursPerMillionTokens", model.use().wattHours())
                .number("costPerMillionTokens", line.costPerMillionTokens())
                .text(
                        "currency",
                        line.cost().isEmpty() || line.price() == null
                                ? null
                                : line.price().currency())
                .text("cost", line.cost())
                .text("problem", line.problem());
    }

    private static @Nullable Long times(@Nullable Integer number, long unit) {
        return number == null ? null : (Long) (number * unit);
    }
}
