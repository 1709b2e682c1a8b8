package org.corelink.node.machine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.shared.NewestMap;
import org.corelink.shared.PrintableText;
import org.corelink.shared.RateLimiter;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.TimedReads;

/**
 * Follows the errors in the log of the kernel, so that the other nodes have them if this node crashes. A thread of its own waits for the
 * messages.
 */
public final class KernelLog implements AutoCloseable {
    /** Longest text that is sent, with room for more than one byte for some characters. */
    public static final int MAX_TEXT = 160;

    private static final System.Logger LOG = System.getLogger(KernelLog.class.getName());

    /** A process can need minutes to free its memory. */
    private static final long KEPT = Duration.ofMinutes(5).toNanos();

    private static final Path DEVICE = Path.of("/dev/kmsg");

    /** Overwritten messages cause a single error. After this many in a row, the log is unusable. */
    private static final int MAX_ERRORS = 100;

    private static final int MOST_PROCESSES = 256;
    private static final int MAX_RECORD = 8_192;

    /**
     * Errors of GPUs, PCIe, memory, disks and network file systems, and of the kernel itself. PCIe corrects errors all the time, and drives
     * without a disk always report some.
     */
    private static final Pattern ERROR = Pattern.compile(
            GpuVendor.ERRORS
                    + "|AER: (?:Multiple )?Uncorrect|PCIe Bus Error: severity=Uncorrect"
                    + "|\\[Hardware Error\\]|Machine check|EDAC [^:]*: [0-9]+ [CU]E |^Out of memory"
                    + "|I/O error(?!,? (?:on )?dev (?:fd|sr)[0-9])"
                    + "|^nfs: server .* not responding|^CIFS: .*(not responded|error)|^LustreError|^ceph: .*(hung|lost)"
                    + "|lockup|blocked for more than|^BUG: |Kernel panic|Thermal.*(critical|shutdown)",
            Pattern.CASE_INSENSITIVE);

    /** The limit of a container, pod or job. That is no error of the node. */
    private static final Pattern AT_LIMIT = Pattern.compile("^Memory cgroup out of memory: Killed process [0-9]+ .*");

    private static final Pattern PROCESS = Pattern.compile("(?:process |pid=)([0-9]{1,18})\\b");

    private final FileChannel log;
    private final Consumer<String> onError;
    private final long startMicros;

    /** The last message of the kernel about each process. Guarded by itself. */
    private final Map<Long, Message> processes = new NewestMap<>(MOST_PROCESSES);

    private record Message(String text, long nanos) {}

    /** At most 10 in a minute. */
    private final RateLimiter<Integer> limit = new RateLimiter<>(5, Duration.ofSeconds(12), 1);

    /**
     * @param startMicros messages from before that time since the boot are old
     * @param onError gets each error, at most 10 a minute, on the thread that reads; must return at once
     */
    KernelLog(FileChannel log, long startMicros, Consumer<String> onError) {
        this.log = log;
        this.startMicros = startMicros;
        this.onError = onError;
    }

    /** Follows the log of this host; empty if this process may not read it. */
    public static Optional<KernelLog> start(Consumer<String> onError) {
        try {
            // Containers link it to their console, whose input isn't meant for this process.
            if (Files.isSymbolicLink(DEVICE)) {
                return Optional.empty();
            }
            FileChannel log = TimedReads.call(DEVICE, () -> FileChannel.open(DEVICE, StandardOpenOption.READ));
            // Like the kernel's timestamps and unlike the uptime, this clock starts at boot and stops while the host is
            // suspended.
            KernelLog kernel = new KernelLog(log, TimeUnit.NANOSECONDS.toMicros(System.nanoTime()), onError);
            Thread.ofPlatform().daemon().name("corelink-kernel").start(kernel::run);
            return Optional.of(kernel);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the log of the kernel cannot be read", e);
            return Optional.empty();
        }
    }

    /** Each read returns one message. */
    void run() {
        ByteBuffer buffer = ByteBuffer.allocate(MAX_RECORD);
        int errors = 0;
        while (log.isOpen()) {
            try {
                if (log.read(buffer.clear()) < 0) {
                    return;
                }
                text(StandardCharsets.UTF_8.decode(buffer.flip()).toString(), startMicros)
                        .ifPresent(this::add);
                errors = 0;
            } catch (ClosedChannelException e) {
                return;
            } catch (IOException e) {
                if (++errors == MAX_ERRORS) {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Can''t read the kernel log, so kernel errors aren''t reported: {0}",
                            FileErrors.reason(e));
                    return;
                }
                LOG.log(System.Logger.Level.DEBUG, "the kernel has overwritten messages that were not read yet", e);
            }
        }
    }

    private void add(String text) {
        boolean isError = isError(text);
        if (!isError && !AT_LIMIT.matcher(text).matches()) {
            return;
        }
        long now = System.nanoTime();
        Matcher process = PROCESS.matcher(text);
        if (process.find()) {
            synchronized (processes) {
                processes.put(Long.valueOf(process.group(1)), new Message(text, now));
            }
        }
        if (isError && limit.admits(0, now)) {
            onError.accept(text);
        }
    }

    /** The newest error that names this process, if it is at most five minutes old; empty otherwise. */
    public String about(long pid) {
        synchronized (processes) {
            Message message = processes.get(pid);
            return message != null && System.nanoTime() - message.nanos() < KEPT ? message.text() : "";
        }
    }

    /** Whether the OOM killer has named a victim within this time. */
    public boolean hasOomVictim(Duration period) {
        synchronized (processes) {
            return processes.values().stream()
                    .anyMatch(message ->
                            isOomKill(message.text()) && System.nanoTime() - message.nanos() < period.toNanos());
        }
    }

    /** The text of a message such as {@code "3,1234,5678901,-;NVRM: Xid ..."} if it is a new error. */
    static Optional<String> error(String message, long startMicros) {
        return text(message, startMicros).filter(KernelLog::isError);
    }

    /** Whether a message is from the OOM killer. */
    public static boolean isOomKill(String text) {
        return text.startsWith("Out of memory") || text.startsWith("Memory cgroup out of memory");
    }

    private static boolean isError(String text) {
        return ERROR.matcher(text).find();
    }

    /** The text of a new message. */
    private static Optional<String> text(String message, long startMicros) {
        int start = message.indexOf(';');
        String[] head = message.substring(0, Math.max(0, start)).split(",", -1);
        if (head.length < 3 || !head[2].matches("[0-9]{1,18}") || Long.parseLong(head[2]) < startMicros) {
            return Optional.empty();
        }
        String text = message.substring(start + 1).lines().findFirst().orElse("");
        // The rest has the account of the process.
        String shown = text.replaceFirst("(Killed process [0-9]+ \\([^)]*\\)).*", "$1");
        return Optional.of(PrintableText.clean(shown, MAX_TEXT));
    }

    @Override
    public void close() {
        try {
            log.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the log of the kernel could not be closed", e);
        }
    }
}
