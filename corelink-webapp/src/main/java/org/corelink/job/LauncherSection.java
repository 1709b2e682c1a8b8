package org.corelink.job;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.job.LauncherReport.WorkerFailure;
import org.corelink.node.Section;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Section 7 of the payload, for nodes of releases without job records. It lists running launchers, then those that exited in the last 5 minutes, as many as fit. Numbers are
 * unsigned, and times are the node's uptime in seconds. Later releases can append fields.
 *
 * <pre>
 * bytes        content
 * 2            length of the rest
 * 4, 4         the launcher's PID and start
 * 1            flags: 1 Slurm batch script, 2 still running
 * 2            restarts
 * 1 + 4 each   PIDs between the launcher and its workers
 * 1 + 4 each   PIDs of the workers. The top bit marks one that has been inactive for 5 minutes
 * 1 + entries  up to 4 failed workers: GPU (1), time (4), reason
 * 1            0 running, 1 finished, 2 stopped, 3 failed. Unless 0: time (4) and reason
 * </pre>
 *
 * <p>A reason is 0 (unknown), 1 and an exit code, 2 and a signal, 3 (OOM kill), or 4 and a kernel message with its length. The payload
 * field {@code failed} only lists workers of jobs that are still running or have failed.
 */
public final class LauncherSection {
    public static final Section<List<LauncherReport>> SECTION =
            new Section<>(7, LauncherSection::write, LauncherSection::read);

    public static final int MAX_FAILURES = 4;
    private static final int MAX_HELPERS = 16;
    private static final int MAX_WORKERS = 64;
    private static final int MAX_MESSAGE = 60;
    private static final int MAX_REPORT_BYTES = 2_048;

    private static final int BATCH = 1;
    private static final int ALIVE = 2;

    /** The top bit of a worker's process ID. Linux needs at most 22 bits. */
    private static final long ASLEEP = 1L << 31;

    /** A result is stored as its position in this list. */
    private static final List<JobState> STATES =
            List.of(JobState.RUNNING, JobState.FINISHED, JobState.STOPPED, JobState.FAILED);

    private static final byte NO_REASON = 0;
    private static final byte CODE = 1;
    private static final byte SIGNAL = 2;
    private static final byte OUT_OF_MEMORY = 3;
    private static final byte KERNEL_ERROR = 4;

    private LauncherSection() {}

    /** Empty for a node of an older release. */
    public static List<LauncherReport> of(NodeView node) {
        return node.state().host().sections().get(SECTION).orElse(List.of());
    }

    public static boolean isPublishedBy(NodeView node) {
        return node.state().host().sections().bytes().containsKey(SECTION.number());
    }

    /** As many reports as fit. */
    public static byte[] write(List<LauncherReport> reports) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (LauncherReport report : reports) {
            ByteBuffer out = ByteBuffer.allocate(MAX_REPORT_BYTES).putShort((short) 0);
            write(out, report);
            out.putShort(0, (short) (out.position() - Short.BYTES));
            if (all.size() + out.position() <= Section.MAX_BYTES) {
                all.writeBytes(Arrays.copyOf(out.array(), out.position()));
            }
        }
        return all.toByteArray();
    }

    private static void write(ByteBuffer out, LauncherReport report) {
        out.putInt((int) report.pid())
                .putInt((int) report.startSeconds())
                .put((byte) ((report.isBatch() ? BATCH : 0) | (report.isAlive() ? ALIVE : 0)))
                .putShort((short) report.restarts());
        writePids(out, report.helpers().stream().limit(MAX_HELPERS));
        writePids(
                out,
                report.workers().stream()
                        .limit(MAX_WORKERS)
                        .map(pid -> report.asleep().contains(pid) ? pid | ASLEEP : pid));
        List<WorkerFailure> failures =
                report.failures().stream().limit(MAX_FAILURES).toList();
        out.put((byte) failures.size());
        for (WorkerFailure failure : failures) {
            writeReason(out.put((byte) failure.gpu()).putInt((int) failure.uptimeSeconds()), failure.reason());
        }
        Exit result = report.result();
        out.put((byte) STATES.indexOf(result == null ? JobState.RUNNING : result.state()));
        if (result != null) {
            writeReason(out.putInt((int) result.uptimeSeconds()), result.reason());
        }
    }

    private static void writePids(ByteBuffer out, Stream<Long> pids) {
        List<Long> all = pids.toList();
        out.put((byte) all.size());
        all.forEach(pid -> out.putInt(pid.intValue()));
    }

    private static void writeReason(ByteBuffer out, @Nullable ExitReason reason) {
        switch (reason) {
            case null -> out.put(NO_REASON);
            case ExitReason.Code(int code) -> out.put(CODE).put((byte) code);
            case ExitReason.Signal(int signal) -> out.put(SIGNAL).put((byte) signal);
            case ExitReason.OutOfMemory _ -> out.put(OUT_OF_MEMORY);
            case ExitReason.KernelError(String message) -> {
                byte[] text = PrintableText.clean(message, MAX_MESSAGE).getBytes(StandardCharsets.UTF_8);
                out.put(KERNEL_ERROR).put((byte) text.length).put(text);
            }
        }
    }

    /** Throws a {@link RuntimeException} for invalid bytes. */
    public static List<LauncherReport> read(byte[] bytes) {
        List<LauncherReport> reports = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.hasRemaining()) {
            byte[] report = new byte[Short.toUnsignedInt(in.getShort())];
            in.get(report);
            reports.add(read(ByteBuffer.wrap(report)));
        }
        return reports;
    }

    private static LauncherReport read(ByteBuffer in) {
        long pid = checked(unsignedInt(in));
        long start = unsignedInt(in);
        int flags = unsignedByte(in);
        int restarts = Short.toUnsignedInt(in.getShort());
        List<Long> helpers = readPids(in).stream().map(LauncherSection::checked).toList();
        List<Long> marked = readPids(in);
        List<Long> workers =
                marked.stream().map(each -> checked(each & ~ASLEEP)).toList();
        Set<Long> asleep = marked.stream()
                .filter(each -> (each & ASLEEP) != 0)
                .map(each -> each & ~ASLEEP)
                .collect(Collectors.toSet());
        List<WorkerFailure> failures = new ArrayList<>();
        for (int count = unsignedByte(in); count > 0; count--) {
            int gpu = unsignedByte(in);
            long seconds = unsignedInt(in);
            ExitReason reason = readReason(in);
            if (reason != null) {
                failures.add(new WorkerFailure(gpu, reason, seconds));
            }
        }
        JobState state = STATES.get(unsignedByte(in));
        long end = state.isOver() ? unsignedInt(in) : 0;
        Exit result = state.isOver() ? new Exit(state, readReason(in), end) : null;
        return new LauncherReport(
                pid,
                start,
                (flags & BATCH) != 0,
                (flags & ALIVE) != 0,
                helpers,
                workers,
                asleep,
                restarts,
                failures,
                result);
    }

    /** These IDs end up in a kill command, where 0 and negative numbers mean whole process groups. */
    private static long checked(long pid) {
        if (pid < 1 || pid >= ASLEEP) {
            throw new IllegalArgumentException("invalid process ID " + pid);
        }
        return pid;
    }

    private static List<Long> readPids(ByteBuffer in) {
        List<Long> pids = new ArrayList<>();
        for (int count = unsignedByte(in); count > 0; count--) {
            pids.add(unsignedInt(in));
        }
        return pids;
    }

    private static @Nullable ExitReason readReason(ByteBuffer in) {
        return switch (in.get()) {
            case NO_REASON -> null;
            case CODE -> new ExitReason.Code(unsignedByte(in));
            case SIGNAL -> new ExitReason.Signal(unsignedByte(in));
            case OUT_OF_MEMORY -> new ExitReason.OutOfMemory();
            case KERNEL_ERROR -> {
                byte[] text = new byte[unsignedByte(in)];
                in.get(text);
                yield new ExitReason.KernelError(
                        PrintableText.clean(new String(text, StandardCharsets.UTF_8), MAX_MESSAGE));
            }
            default -> throw new IllegalArgumentException("unknown exit reason");
        };
    }

    private static int unsignedByte(ByteBuffer in) {
        return Byte.toUnsignedInt(in.get());
    }

    private static long unsignedInt(ByteBuffer in) {
        return Integer.toUnsignedLong(in.getInt());
    }
}
