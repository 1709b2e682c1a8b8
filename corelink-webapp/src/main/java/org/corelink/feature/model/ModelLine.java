package org.corelink.feature.model;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Cell;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.fit.RoomSearch;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.usage.ServedModel;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.node.usage.ServedModel.Use;
import org.jspecify.annotations.Nullable;

/**
 * A served model in text.
 *
 * @param user of the server; null if unknown
 * @param problem why it is slow; empty if nothing is wrong
 * @param price of energy; null if nobody has entered it
 */
public record ModelLine(
        ServedModel model,
        NodeView node,
        @Nullable String user,
        String problem,
        @Nullable EnergyPrice price) {
    private static final int PERCENT = 100;
    private static final int HOUR = 60;
    private static final int DAY = 24 * HOUR;
    private static final double WATT_HOURS_PER_KWH = 1_000;
    private static final double DECIMALS = 1e6;

    /** A smaller amount gets a third decimal. */
    private static final double SMALL_COST = 0.1;

    /** From this time without a request on, the memory that the server holds is worth a remark. */
    private static final int LONG_MINUTES = HOUR;

    /** The models of all nodes that are alive, by name. */
    static List<ModelLine> of(ClusterView view, Optional<EnergyPrice> price) {
        return view.nodes().stream()
                .filter(NodeView::isAlive)
                .flatMap(node -> ServedModel.of(node.state()).stream().map(model -> of(model, node, view, price)))
                .sorted((first, second) -> first.name().compareToIgnoreCase(second.name()))
                .toList();
    }

    private static ModelLine of(ServedModel model, NodeView node, ClusterView view, Optional<EnergyPrice> price) {
        Integer cpu = model.placement().cpuPercent();
        return new ModelLine(
                model,
                node,
                model.user(node.state()),
                cpu == null || cpu == 0 ? "" : onCpu(cpu) + otherPlace(model, cpu, node, view),
                price.orElse(null));
    }

    /** Ollama doesn't report why. */
    private static String onCpu(int percent) {
        return percent == PERCENT
                ? "The model runs entirely on the CPU. Check Ollama's log for the reason."
                : percent
                        + "% of the model runs on the CPU. Likely cause: not enough free GPU memory when it was"
                        + " loaded.";
    }

    /** Another node that has room for all of the model. */
    private static String otherPlace(ServedModel model, int cpuPercent, NodeView own, ClusterView view) {
        Integer onGpus = model.placement().memoryMiB();
        if (onGpus == null || cpuPercent == PERCENT) {
            return "";
        }
        return RoomSearch.rooms(view, (long) onGpus * PERCENT / (PERCENT - cpuPercent), false, null).stream()
                .filter(room ->
                        room.from() == null && !room.node().equals(own.id().value()))
                .findFirst()
                .map(room -> " " + room.host() + " has enough free GPU memory for all of it.")
                .orElse("");
    }

    /** Identifies it on the page. */
    public String key() {
        return node.id() + "/" + model.placement().server() + "/" + model.name();
    }

    public String name() {
        return model.name().isEmpty() ? Cell.UNKNOWN.text() : model.name();
    }

    /** {@code "GPUs 0, 1"}; empty for none. */
    public String gpus() {
        List<Integer> gpus = model.placement().gpus();
        return gpus.isEmpty() ? "" : Reservation.names(gpus);
    }

    public String engine() {
        return model.engine().label();
    }

    /** The base URL for OpenAI clients; empty if unknown. */
    public String address() {
        return isAddressConfirmed() ? model.access().url() : model.access().unconfirmedUrl(node.name(), node.address());
    }

    boolean isAddressConfirmed() {
        return !model.access().url().isEmpty();
    }

    /** Remarks about the model and its server; empty for none. */
    public String remark() {
        return Stream.of(reachRemark(), urlRemark(), nameRemark(), gpuRemark())
                .filter(remark -> !remark.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private String reachRemark() {
        boolean isOpen = Boolean.FALSE.equals(model.access().needsKey());
        return switch (model.access().reach()) {
            case NETWORK -> isOpen ? "Exposed to the network with no API key." : "";
            case ONE_ADDRESS -> isOpen ? "No API key. Anyone who can reach its IP address can use it." : "";
            case WORKERS -> "These are Ray workers. Their server wasn't found on this node.";
            case HEADLESS -> "This is part of a multi-node server. Its endpoint is on the head node.";
            case NODE, UNKNOWN -> "";
        };
    }

    private String urlRemark() {
        Access access = model.access();
        if (isAddressConfirmed() || access.reach() == Reach.WORKERS || access.reach() == Reach.HEADLESS) {
            return "";
        }
        return access.port() == 0
                ? "CoreLink can't tell which port of this node leads to the server."
                : "CoreLink couldn't confirm the URL of the server on port " + access.port() + ".";
    }

    private String nameRemark() {
        return model.isNameUsable() || model.name().isEmpty()
                ? ""
                : "Requests may need a different model name. The server lists it at /v1/models.";
    }

    private String gpuRemark() {
        return model.placement().sharedBy() > 1 && model.placement().gpus().size() > 1
                ? "The server doesn't report which of these GPUs this model uses."
                : "";
    }

    /** What the energy for a million tokens has cost in the last 24 hours, in the currency of the price; null if unknown. */
    @Nullable
    Double costPerMillionTokens() {
        Integer energy = model.use().wattHours();
        if (energy == null || price == null) {
            return null;
        }
        return Math.round(energy / WATT_HOURS_PER_KWH * price.perKilowattHour() * DECIMALS) / DECIMALS;
    }

    /** {@code "0.42 EUR per million tokens"}; empty if unknown. */
    public String cost() {
        Double cost = costPerMillionTokens();
        return cost == null || price == null
                ? ""
                : String.format(Locale.ROOT, cost < SMALL_COST ? "%.3f %s" : "%,.2f %s", cost, price.currency())
                        + " per million tokens";
    }

    /** Whether only programs on its node reach the server. */
    public boolean isLocal() {
        return model.access().reach() == Reach.NODE;
    }

    /** {@code "3 requests, 0 waiting, 212 tokens/s"}, {@code "no requests for 3 days, holding 14 GB (anna)"}. */
    public String use() {
        Use use = model.use();
        if (use.isAsleep()) {
            return "unloaded until the next request";
        }
        if (isPositive(use.running()) || isPositive(use.waiting())) {
            return Stream.of(
                            counted(use.running(), "request"),
                            use.waiting() == null ? null : use.waiting() + " waiting",
                            use.tokensPerSecond() == null ? null : use.tokensPerSecond() + " tokens/s")
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(", "));
        }
        Integer minutes = use.quietMinutes();
        if (minutes == null) {
            return Cell.UNKNOWN.text();
        }
        return minutes == 0 ? "in use" : "no requests for " + inWords(minutes) + (minutes < LONG_MINUTES ? "" : held());
    }

    /** {@code "25 minutes"}, {@code "3 hours"}, {@code "3 days"}. */
    private static @Nullable String inWords(int minutes) {
        if (minutes < 2 * HOUR) {
            return counted(minutes, "minute");
        }
        return minutes < 2 * DAY ? counted(minutes / HOUR, "hour") : counted(minutes / DAY, "day");
    }

    private String held() {
        Integer memory = model.placement().memoryMiB();
        return memory == null
                ? ""
                : ", holding " + Quantity.gib(memory) + " GB" + (user == null ? "" : " (" + user + ")");
    }

    private static boolean isPositive(@Nullable Integer number) {
        return number != null && number > 0;
    }

    private static @Nullable String counted(@Nullable Integer number, String noun) {
        return number == null ? null : number + " " + noun + (number == 1 ? "" : "s");
    }
}
