package org.corelink.node.linux;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;

/** The file {@code /proc/PID/status}. Numbers that it lacks are NaN. */
public record ProcStatus(String text) {
    private static final int MAX_CPUS = 8_192;

    public double residentBytes() {
        return KernelText.value(text, "VmRSS:") * KernelText.BYTES_PER_KIB;
    }

    public double threads() {
        return KernelText.value(text, "Threads:");
    }

    /** 0 if unknown. */
    public long processGroup() {
        return (long) KernelText.value(text, "NSpgid:");
    }

    /** Whether it has a handler for a signal, or its main thread blocks it. */
    boolean catchesOrBlocks(int signal) {
        return hasSignal("Cgt|Blk", signal);
    }

    public boolean ignores(int signal) {
        return hasSignal("Ign", signal);
    }

    private boolean hasSignal(String masks, int signal) {
        return text.lines()
                .filter(line -> line.matches("Sig(?:" + masks + "):\\s++[0-9a-f]++"))
                .anyMatch(line ->
                        new BigInteger(line.substring(line.indexOf(':') + 1).strip(), 16).testBit(signal - 1));
    }

    /** Whether both its real and its effective user are root. */
    public boolean isRoot() {
        return values("Uid:").stream().limit(2).toList().equals(List.of("0", "0"));
    }

    /** The number of PID namespaces in which it has an ID, which is more than one in a container; 0 if unknown. */
    public int pidDepth() {
        return values("NSpid:").size();
    }

    /** Whether it is the first process of a container, which stops when this one exits. */
    public boolean isContainerInit() {
        return pidDepth() > 1 && values("NSpid:").getLast().equals("1");
    }

    /** The CPUs that {@code taskset} and cpusets allow its main thread; empty if unknown. */
    public BitSet allowedCpus() {
        BitSet cpus = new BitSet();
        for (String range : String.join("", values("Cpus_allowed_list:")).split(",", -1)) {
            double first = KernelText.field(range, 0);
            double last = KernelText.field(range, range.indexOf('-') + 1, 0);
            if (first <= last && last < MAX_CPUS) {
                cpus.set((int) first, (int) last + 1);
            }
        }
        return cpus;
    }

    List<String> values(String key) {
        return text.lines()
                .filter(line -> line.startsWith(key))
                .findFirst()
                .map(line -> KernelText.words(line.substring(key.length()).replace('\t', ' ')))
                .orElse(List.of());
    }
}
