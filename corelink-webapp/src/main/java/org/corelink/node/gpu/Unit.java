package org.corelink.node.gpu;

import java.util.List;
import java.util.Optional;

/** The unit in which CoreLink counts a value, and how people write it. */
@SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
public enum Unit {
    NUMBER(1),
    /** A number that only grows until the driver is loaded again. */
    COUNT(1),
    /** Share of a whole. */
    PERCENT(1, new Symbol("%", 1)),
    /** MiB; written in GiB. */
    MEMORY(
            1 << 20,
            new Symbol("GiB", 1_024),
            new Symbol("MiB", 1),
            new Symbol("TiB", 1 << 20),
            new Symbol("GB", 1e9 / (1 << 20)),
            new Symbol("MB", 1e6 / (1 << 20)),
            new Symbol("TB", 1e12 / (1 << 20))),
    TEMPERATURE(1, new Symbol("°C", 1), new Symbol("C", 1)),
    POWER(1, new Symbol("W", 1), new Symbol("kW", 1_000)),
    FREQUENCY(1_000_000, new Symbol("MHz", 1), new Symbol("GHz", 1_000)),
    /** KB/s; written in MB/s. */
    THROUGHPUT(1_000, new Symbol("MB/s", 1_000), new Symbol("KB/s", 1), new Symbol("GB/s", 1e6)),
    /** Wh that only grow until the driver is loaded again; written in kWh. */
    ENERGY(3_600, new Symbol("kWh", 1_000), new Symbol("Wh", 1), new Symbol("MWh", 1e6)),
    /** Mbit/s; written in Gbit/s. */
    SPEED(
            1_000_000,
            new Symbol("Gbit/s", 1_000),
            new Symbol("Mbit/s", 1),
            new Symbol("Gbit", 1_000),
            new Symbol("Mbit", 1)),
    RATE(1_000, new Symbol("kbit/s", 1), new Symbol("Mbit/s", 1_000), new Symbol("kbit", 1), new Symbol("Mbit", 1_000)),
    DURATION(
            1,
            new Symbol("s", 1),
            new Symbol("min", 60),
            new Symbol("m", 60),
            new Symbol("h", 3_600),
            new Symbol("d", 86_400),
            new Symbol("w", 604_800),
            new Symbol("ms", 0.001)),
    /** Seconds; written in milliseconds. */
    OFFSET(1, new Symbol("ms", 0.001), new Symbol("s", 1), new Symbol("min", 60), new Symbol("m", 60));

    private static final double PERCENT_PER_RATIO = 100;

    private final long baseUnits;
    private final List<Symbol> symbols;

    Unit(long baseUnits, Symbol... symbols) {
        this.baseUnits = baseUnits;
        this.symbols = List.of(symbols);
    }

    /**
     * One way to write it.
     *
     * @param text as it is shown
     * @param factor from this to the unit in which the console counts
     */
    public record Symbol(String text, double factor) {}

    /** All ways to write it; a number without a symbol has the first. Empty for a plain number. */
    public List<Symbol> symbols() {
        return symbols;
    }

    /** The symbol of a number that is written without one. */
    public Symbol usual() {
        return symbols.isEmpty() ? new Symbol("", 1) : symbols.getFirst();
    }

    /** The symbol with this text, in upper or lower case. */
    public Optional<Symbol> symbol(String written) {
        return symbols.stream()
                .filter(symbol -> symbol.text().equalsIgnoreCase(written))
                .findFirst();
    }

    /** Whether its values only grow. */
    public boolean isCounter() {
        return this == COUNT || this == ENERGY;
    }

    /** A value as programs get it in JSON: in bytes, hertz, joules and other base units. */
    public long toJson(long value) {
        return value * baseUnits;
    }

    /** A value as Prometheus gets it: the same, but shares are ratios, and bits are bytes. */
    public double toPrometheus(double value) {
        return switch (this) {
            case PERCENT -> value / PERCENT_PER_RATIO;
            case SPEED, RATE -> value * baseUnits / Byte.SIZE;
            default -> value * baseUnits;
        };
    }
}
