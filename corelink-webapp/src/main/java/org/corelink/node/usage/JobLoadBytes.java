package org.corelink.node.usage;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.corelink.node.Section;
import org.corelink.node.usage.GpuWait.Cause;
import org.corelink.node.usage.GpuWait.Neighbor;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Section 3 of the payload. A number is an unsigned LEB128 of its value plus 1, or 0 if it's unknown. A block is such a length followed
 * by its bytes, so later releases can append values. About 40 jobs fit, and the rest are left out.
 *
 * <p>Each job is a block: launcher PID, PID on its first GPU, processes, hundredths of a core, CPU wait in percent, RAM in MiB, KB/s read,
 * KB/s written, I/O wait in percent, and a diagnosis block. The diagnosis is empty, or has the cause (its position in {@code
 * GpuWait.Cause}), utilization, time in percent, workers, hundredths of a core, total cores, MiB, KB/s, and the neighbor's user and
 * program as blocks of UTF-8.
 */
final class JobLoadBytes {
    private static final int MAX_NAME_LENGTH = 32;
    private static final long MAX_NUMBER = 0xFFFF_FFFFL;
    private static final int MAX_SHIFT = 28;
    private static final int BITS = 7;
    private static final int MORE = 1 << BITS;
    private static final int MAX_PERCENT = 100;

    /** Cores are sent in hundredths. */
    private static final double STEPS_PER_CORE = 100;

    private static final List<Cause> CAUSES = List.of(Cause.values());

    private JobLoadBytes() {}

    static byte[] write(List<JobLoad> jobs) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (JobLoad job : jobs) {
            ByteArrayOutputStream entry = new ByteArrayOutputStream();
            writeBlock(entry, bytes(job));
            if (out.size() + entry.size() <= Section.MAX_BYTES) {
                out.writeBytes(entry.toByteArray());
            }
        }
        return out.toByteArray();
    }

    private static byte[] bytes(JobLoad job) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeNumbers(out, job.launcher(), job.worker(), job.processes(), steps(job.cpuCores()), job.cpuWaitPercent());
        writeNumbers(out, job.memoryMiB(), job.readKbPerSecond(), job.writeKbPerSecond(), job.ioWaitPercent());
        GpuWait wait = job.gpuWait();
        writeBlock(out, wait == null ? new byte[0] : bytes(wait));
        return out.toByteArray();
    }

    private static byte[] bytes(GpuWait wait) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        writeNumbers(out, CAUSES.indexOf(wait.cause()), wait.utilizationPercent(), wait.timePercent(), wait.workers());
        writeNumbers(out, steps(wait.cores()), wait.totalCores(), wait.memoryMiB(), wait.ioKbPerSecond());
        Neighbor neighbor = Objects.requireNonNullElse(wait.neighbor(), new Neighbor("", ""));
        for (String name : List.of(neighbor.user(), neighbor.program())) {
            writeBlock(out, PrintableText.clean(name, MAX_NAME_LENGTH).getBytes(StandardCharsets.UTF_8));
        }
        return out.toByteArray();
    }

    private static @Nullable Long steps(@Nullable Double cores) {
        return cores == null ? null : (Long) Math.round(cores * STEPS_PER_CORE);
    }

    private static void writeBlock(ByteArrayOutputStream out, byte[] block) {
        writeNumbers(out, block.length);
        out.writeBytes(block);
    }

    private static void writeNumbers(ByteArrayOutputStream out, @Nullable Number... numbers) {
        for (Number number : numbers) {
            long rest = number == null ? 0 : Math.clamp(number.longValue(), 0, MAX_NUMBER) + 1;
            for (; rest >= MORE; rest >>= BITS) {
                out.write((int) (rest % MORE) | MORE);
            }
            out.write((int) rest);
        }
    }

    static List<JobLoad> read(byte[] bytes) {
        List<JobLoad> jobs = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.hasRemaining()) {
            jobs.add(readJob(readBlock(in)));
        }
        return jobs;
    }

    private static JobLoad readJob(ByteBuffer in) {
        return new JobLoad(
                Objects.requireNonNull(readLong(in)),
                Objects.requireNonNull(readLong(in)),
                Objects.requireNonNull(readInt(in, Integer.MAX_VALUE)),
                readCores(in),
                readInt(in, MAX_PERCENT),
                readLong(in),
                readLong(in),
                readLong(in),
                readInt(in, MAX_PERCENT),
                readWait(readBlock(in)));
    }

    /** Null if there is none, or if only a newer version knows its cause. */
    private static @Nullable GpuWait readWait(ByteBuffer in) {
        Long cause = in.hasRemaining() ? readLong(in) : null;
        if (cause == null || cause >= CAUSES.size()) {
            return null;
        }
        return new GpuWait(
                CAUSES.get(cause.intValue()),
                Objects.requireNonNull(readInt(in, MAX_PERCENT)),
                readInt(in, MAX_PERCENT),
                readInt(in, Integer.MAX_VALUE),
                readCores(in),
                readInt(in, Integer.MAX_VALUE),
                readLong(in),
                readLong(in),
                readNeighbor(in));
    }

    private static @Nullable Neighbor readNeighbor(ByteBuffer in) {
        String user = readName(in);
        String program = readName(in);
        return program.isEmpty() ? null : new Neighbor(user, program);
    }

    private static String readName(ByteBuffer in) {
        return PrintableText.clean(StandardCharsets.UTF_8.decode(readBlock(in)).toString(), MAX_NAME_LENGTH);
    }

    private static ByteBuffer readBlock(ByteBuffer in) {
        int length = Objects.requireNonNull(readInt(in, Integer.MAX_VALUE));
        ByteBuffer block = in.slice(in.position(), length);
        in.position(in.position() + length);
        return block;
    }

    private static @Nullable Double readCores(ByteBuffer in) {
        Long steps = readLong(in);
        return steps == null ? null : (Double) (steps / STEPS_PER_CORE);
    }

    private static @Nullable Integer readInt(ByteBuffer in, int max) {
        Long number = readLong(in);
        return number == null ? null : (Integer) Math.clamp(number, 0, max);
    }

    private static @Nullable Long readLong(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; shift <= MAX_SHIFT; shift += BITS) {
            int next = Byte.toUnsignedInt(in.get());
            number |= (long) (next % MORE) << shift;
            if (next < MORE) {
                return number == 0 ? null : (Long) (number - 1);
            }
        }
        throw new IllegalArgumentException("number is too long");
    }
}
