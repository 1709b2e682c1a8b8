package org.corelink.feature.usage.report;

import java.util.Arrays;
import java.util.BitSet;
import java.util.TreeMap;
import org.corelink.feature.usage.report.UsageReport.UsageLine;

/** The running sums of one row of a report. Not thread-safe. */
final class GroupSum {
    private static final double[] NO_NUMBERS = {};
    private static final String[] NO_CURRENCIES = {};

    private final String name;

    /** The numbers of the hosts on which it has GPU-hours. Empty if it has none. */
    private final BitSet hosts = new BitSet(0);

    private double hours;
    private double idle;
    private boolean hasEnergy;
    private double kilowattHours;
    private String[] currencies = NO_CURRENCIES;
    private double[] amounts = NO_NUMBERS;

    /** GPU-hours by day or week. Ends with the last one that has a line. */
    private double[] columns = NO_NUMBERS;

    private int columnCount;

    GroupSum(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    void addHours(int host, double moreHours, double moreIdle) {
        hosts.set(host);
        hours += moreHours;
        idle += moreIdle;
    }

    /** @param width more than the highest column that will be used, so that the array is allocated once */
    void addToColumn(int column, int width, double moreHours) {
        if (column >= columns.length) {
            columns = Arrays.copyOf(columns, Math.max(width, column + 1));
        }
        columnCount = Math.max(columnCount, column + 1);
        columns[column] += moreHours;
    }

    void addEnergy(double moreKilowattHours) {
        hasEnergy = true;
        kilowattHours += moreKilowattHours;
    }

    void addCost(String currency, double amount) {
        int index = 0;
        while (index < currencies.length && !currencies[index].equals(currency)) {
            index++;
        }
        if (index == currencies.length) {
            currencies = Arrays.copyOf(currencies, index + 1);
            amounts = Arrays.copyOf(amounts, index + 1);
            currencies[index] = currency;
        }
        amounts[index] += amount;
    }

    /** Adds a share of the energy and cost of another sum. */
    void addEnergy(GroupSum other, double share) {
        addEnergy(share * other.kilowattHours);
        for (int i = 0; i < other.currencies.length; i++) {
            addCost(other.currencies[i], share * other.amounts[i]);
        }
    }

    /**
     * Adds a later sum, without its columns.
     *
     * @param hostNumbers the number here for each host number of the later sum
     */
    void add(GroupSum later, int[] hostNumbers) {
        for (int host = later.hosts.nextSetBit(0); host >= 0; host = later.hosts.nextSetBit(host + 1)) {
            hosts.set(hostNumbers[host]);
        }
        hours += later.hours;
        idle += later.idle;
        if (later.hasEnergy) {
            addEnergy(later, 1);
        }
    }

    boolean hasHours() {
        return !hosts.isEmpty();
    }

    boolean hasEnergy() {
        return hasEnergy;
    }

    int columnCount() {
        return columnCount;
    }

    /** Not a copy. Can be longer than {@link #columnCount}. */
    double[] columns() {
        return columns;
    }

    /** @param incomplete the numbers of hosts with missing days */
    UsageLine worked(BitSet incomplete) {
        return new UsageLine(name, 0, 0, hours, idle, 0, Cost.NONE, hosts.intersects(incomplete));
    }

    UsageLine used() {
        TreeMap<String, Double> cost = new TreeMap<>();
        for (int i = 0; i < currencies.length; i++) {
            cost.put(currencies[i], amounts[i]);
        }
        return UsageLine.ofEnergy(name, kilowattHours, cost.isEmpty() ? Cost.NONE : new Cost(cost));
    }

    void write(SumsWriter out) {
        out.text(name).count(hosts.cardinality());
        hosts.stream().forEach(out::count);
        out.number(hours).number(idle).flag(hasEnergy).number(kilowattHours).count(currencies.length);
        for (int i = 0; i < currencies.length; i++) {
            out.text(currencies[i]).number(amounts[i]);
        }
        out.count(columnCount);
        for (int i = 0; i < columnCount; i++) {
            out.number(columns[i]);
        }
    }

    static GroupSum read(SumsReader in) {
        GroupSum sum = new GroupSum(in.text());
        for (int i = in.count(); i > 0; i--) {
            sum.hosts.set(in.count());
        }
        sum.hours = in.number();
        sum.idle = in.number();
        sum.hasEnergy = in.flag();
        sum.kilowattHours = in.number();
        for (int i = in.count(); i > 0; i--) {
            sum.addCost(in.text(), in.number());
        }
        sum.columnCount = in.count();
        sum.columns = new double[sum.columnCount];
        Arrays.setAll(sum.columns, _ -> in.number());
        return sum;
    }
}
