package org.corelink.feature.model;

import java.util.List;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.search.ModelRoom;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;

/** The list of served models for programs. */
final class ModelJson {
    private static final long BYTES_PER_MIB = 1 << 20;
    private static final long SECONDS_PER_MINUTE = 60;

    private ModelJson() {}

    static byte[] of(List<ModelLine> models) {
        return JsonFields.document(json -> json.objects("models", models, ModelJson::write));
    }

    static byte[] rooms(List<ModelRoom> rooms) {
        return JsonFields.document(json -> json.objects(
                "rooms",
                rooms,
                (each, room) -> each.text("node", room.node().id().value())
                        .text("host", room.node().name())
                        .numbers("gpus", room.gpus())
                        .text("from", room.from())));
    }

    private static void write(JsonFields json, ModelLine line) {
        ServedModel model = line.model();
        json.text("name", model.name())
                .text("engine", line.engine())
                .text("node", line.node().id().value())
                .text("host", line.node().name())
                .numbers("gpus", model.placement().gpus())
                .text("address", line.address())
                .text(
                        "reach",
                        model.access().reach() == Reach.UNKNOWN
                                        || model.access().reach() == Reach.WORKERS
                                ? null
                                : EnumWords.of(model.access().reach()))
                .flag("needsKey", model.access().needsKey())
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
                .text("problem", line.problem())
                .text("remark", line.remark());
    }

    private static @Nullable Long times(@Nullable Integer number, long unit) {
        return number == null ? null : (Long) (number * unit);
    }
}
