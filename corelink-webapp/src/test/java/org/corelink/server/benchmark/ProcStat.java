package org.corelink.server.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;

/** The facts of Linux about a process. */
record ProcStat(long pid) {
    private static final double TICKS_PER_SECOND = 100;

    /** CPU time of all its threads since it began, seconds. */
    double cpuSeconds() throws IOException {
        String stat = Files.readString(folder().resolve("stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    /** Memory that is resident, MiB. */
    double residentMiB() throws IOException {
        return number(Files.readString(folder().resolve("status")), "VmRSS") / 1_024.0;
    }

    /** Memory that it has written to and shares with no process, MiB. The kernel can drop the rest of the resident memory. */
    double privateMiB() throws IOException {
        return number(Files.readString(folder().resolve("smaps_rollup")), "Private_Dirty") / 1_024.0;
    }

    /** How often each of its threads has gone to sleep, and so was woken. */
    Map<String, Long> waitsByThread() {
        Map<String, Long> waits = new HashMap<>();
        for (Path thread : ProcFiles.list(folder().resolve("task"), "*")) {
            String status = ProcFiles.read(thread.resolve("status"));
            if (!status.isEmpty()) {
                waits.put(thread.toString(), number(status, "voluntary_ctxt_switches"));
            }
        }
        return waits;
    }

    private Path folder() {
        return LinuxProcess.of(pid).directory();
    }

    private static long number(String lines, String name) {
        return lines.lines()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }
}
