package org.corelink.node.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process or thread, as its directory in {@code /proc} describes it. Each call reads the kernel's files again, and the process can exit
 * at any time. {@link RunningProcess} is its identity, which tells it from a later process with the same ID.
 */
public record LinuxProcess(Path directory) {
    public static final Path PROC = Path.of("/proc");

    /** Reused IDs could form a cycle. */
    private static final int MAX_ANCESTORS = 100;

    private static final int MAX_THREADS = 1_024;
    private static final int MAX_EXEC_MILLIS = 2_000;
    private static final int S_IFMT = 0xf000;
    private static final int S_IFIFO = 0x1000;

    /** The flags are octal, and their lowest two bits are the access mode. */
    private static final Pattern READ_ONLY = Pattern.compile("^flags:\\s++[0-7]*[04]$", Pattern.MULTILINE);

    /** Bytes that a process and its exited children have transferred through any file or pipe, and to and from storage. NaN is unknown. */
    public record Io(double anyBytes, double readBytes, double writtenBytes) {}

    public static LinuxProcess of(long pid) {
        return of(PROC, pid);
    }

    public static LinuxProcess of(Path proc, long pid) {
        return new LinuxProcess(proc.resolve(Long.toString(pid)));
    }

    /** This process, which has no {@link #pid} here. */
    public static LinuxProcess self(Path proc) {
        return new LinuxProcess(proc.resolve("self"));
    }

    public static LinuxProcess self() {
        return self(PROC);
    }

    public long pid() {
        return Long.parseLong(String.valueOf(directory.getFileName()));
    }

    public Path proc() {
        return directory.resolveSibling("");
    }

    public boolean exists() {
        return Files.exists(directory);
    }

    public Optional<ProcStat> stat() {
        return ProcStat.parse(KernelText.readShort(directory.resolve("stat")));
    }

    public ProcStatus status() {
        return new ProcStatus(ProcFiles.beginning(directory.resolve("status")));
    }

    public OptionalLong uid() {
        try {
            return OptionalLong.of(RunningProcess.ownerOf(directory));
        } catch (IOException e) {
            // It has exited.
            return OptionalLong.empty();
        }
    }

    public boolean hasUid(long uid) {
        return uid().equals(OptionalLong.of(uid));
    }

    /** The user who logged in and started it. */
    public OptionalLong loginUid() {
        double uid = KernelText.field(KernelText.readShort(directory.resolve("loginuid")), 0);
        return Double.isNaN(uid) ? OptionalLong.empty() : OptionalLong.of((long) uid);
    }

    /** Its identity, also while it is a zombie. */
    public Optional<RunningProcess> identity() {
        return stat().flatMap(this::identity);
    }

    Optional<RunningProcess> identity(ProcStat stat) {
        return uid().stream()
                .mapToObj(uid -> new RunningProcess(pid(), uid, stat.start()))
                .findFirst();
    }

    /** The kernel's name for it, of up to 15 bytes; empty if unknown. Unlike its arguments, this never blocks. */
    public String name() {
        String line = KernelText.readShort(directory.resolve("comm"));
        return line.endsWith("\n") ? line.substring(0, line.length() - 1) : line;
    }

    /** Its command line, starting with the program; empty if unknown. */
    public List<String> arguments() {
        return split(ProcFiles.read(directory.resolve("cmdline")));
    }

    /** The same, but only empty if it has exited. */
    public List<String> argumentsOrThrow() throws IOException {
        return split(ProcFiles.readUnlessGone(directory.resolve("cmdline")));
    }

    /** The variables that it was started with; empty if unknown. */
    public Map<String, String> environment() {
        return variables(ProcFiles.read(directory.resolve("environ")));
    }

    /** The same, but only empty if it has none or has exited. It waits for an {@code exec}, during which the file is empty or cut off. */
    public Map<String, String> environmentOrThrow() throws IOException {
        for (int attempt = 0; attempt < MAX_EXEC_MILLIS; attempt++) {
            OptionalLong before = stackAddress();
            String text = ProcFiles.readUnlessGone(directory.resolve("environ"));
            if ((before.isPresent() || !text.isEmpty()) && before.equals(stackAddress())) {
                return variables(text);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        throw new IOException("The process " + directory + " is still loading its program");
    }

    private OptionalLong stackAddress() {
        return stat().map(ProcStat::stackAddress).orElse(OptionalLong.of(0));
    }

    private static List<String> split(String text) {
        return text.isEmpty()
                ? List.of()
                : List.of(text.substring(0, text.length() - (text.endsWith("\0") ? 1 : 0))
                        .split("\0", -1));
    }

    private static Map<String, String> variables(String text) {
        return split(text).stream()
                .map(entry -> entry.split("=", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, _) -> first));
    }

    /** Its program file. Empty without permission, after an upgrade has deleted the file, or if the path leads to another file here. */
    public Optional<Path> executable() {
        Path link = directory.resolve("exe");
        return ProcFiles.target(link).filter(target -> isSameFile(link, target));
    }

    private static boolean isSameFile(Path first, Path second) {
        try {
            return Files.isSameFile(first, second);
        } catch (IOException e) {
            return false;
        }
    }

    /** Empty without permission. */
    public Optional<Path> workingDirectory() {
        return ProcFiles.target(directory.resolve("cwd"));
    }

    /** A path as this process sees it, also in a container. */
    public Path resolve(String file) {
        return directory.resolve(file.startsWith("/") ? "root" + file : "cwd/" + file);
    }

    public Optional<LinuxProcess> parent() {
        return stat().filter(stat -> stat.parent() > 0).map(stat -> of(proc(), stat.parent()));
    }

    /** This process, its parent, and so on. */
    public Stream<LinuxProcess> withAncestors() {
        return Stream.iterate(Optional.of(this), Optional::isPresent, each -> each.flatMap(LinuxProcess::parent))
                .limit(MAX_ANCESTORS)
                .flatMap(Optional::stream);
    }

    /** The children of all its threads. */
    public List<LinuxProcess> children() {
        return threads().stream()
                .flatMap(thread ->
                        KernelText.words(ProcFiles.read(thread.directory.resolve("children"))
                                        .strip())
                                .stream())
                .map(pid -> new LinuxProcess(directory.resolveSibling(pid)))
                .toList();
    }

    /** Whether it's known to have no children. Some kernels don't list them. */
    public boolean hasNoChildren() {
        Path ofMainThread =
                directory.resolve("task").resolve(Long.toString(pid())).resolve("children");
        return Files.notExists(directory)
                || (Files.isReadable(ofMainThread) && children().isEmpty());
    }

    /** Its first 1,024 threads; empty if unknown. */
    public List<LinuxProcess> threads() {
        return ProcFiles.list(directory.resolve("task"), "*").stream()
                .limit(MAX_THREADS)
                .map(LinuxProcess::new)
                .toList();
    }

    /** The files, sockets and devices that it has open; empty if unknown. */
    public Stream<Path> openFiles() {
        return ProcFiles.list(directory.resolve("fd"), "*").stream().flatMap(link -> ProcFiles.target(link).stream());
    }

    /** Whether it has yet to reach the end of a regular file that it has opened for reading. Its standard streams don't count. */
    public boolean isReadingFile() {
        return ProcFiles.list(directory.resolve("fd"), "{[3-9],[1-9][0-9]*}").stream()
                .anyMatch(this::isPartlyRead);
    }

    private boolean isPartlyRead(Path link) {
        String info = KernelText.readShort(directory.resolve("fdinfo").resolve(link.getFileName()));
        try {
            return READ_ONLY.matcher(info).find()
                    && Files.isRegularFile(link)
                    && KernelText.value(info, "pos:") < Files.size(link);
        } catch (IOException e) {
            // It was closed.
            return false;
        }
    }

    /** Whether its standard input is a pipe that it hasn't inherited, as in the later stages of a pipeline. */
    public boolean readsOwnPipe() {
        Path input = directory.resolve("fd/0");
        try {
            boolean isPipe = ((int) Files.getAttribute(input, "unix:mode") & S_IFMT) == S_IFIFO;
            return isPipe
                    && parent().filter(parent -> isSameFile(input, parent.directory.resolve("fd/0")))
                            .isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    public Cgroups cgroups() {
        return Cgroups.parse(ProcFiles.read(directory.resolve("cgroup")));
    }

    /** The mounts that it sees; empty if unknown. */
    public List<Mount> mounts() {
        return Mount.parse(ProcFiles.read(directory.resolve("mountinfo")));
    }

    public Optional<Io> io() {
        return Optional.of(KernelText.readShort(directory.resolve("io")))
                .filter(text -> !text.isEmpty())
                .map(text -> new Io(
                        KernelText.value(text, "rchar:") + KernelText.value(text, "wchar:"),
                        KernelText.value(text, "read_bytes:"),
                        KernelText.value(text, "write_bytes:")));
    }

    /** The bytes that it and its exited children have written to any file or pipe; NaN if unknown. */
    public double writtenAnywhere() {
        return KernelText.value(KernelText.readShort(directory.resolve("io")), "wchar:");
    }

    /** The kernel function in which its main thread sleeps; empty if unknown. */
    public String waitChannel() {
        return KernelText.readShort(directory.resolve("wchan"));
    }

    /**
     * Whether it deals with a signal itself, by a handler, signalfd(2) or sigwait(3). The {@code timeout} of uutils uses the last, during which
     * no mask shows the signal.
     */
    public boolean handles(int signal) {
        return status().catchesOrBlocks(signal) || waitChannel().contains("sigtimedwait");
    }

    /** Its proportional set size divided by its resident size; NaN if unknown. This takes about 20 ms per gigabyte. */
    public double proportionalShare() {
        String rollup = ProcFiles.beginning(directory.resolve("smaps_rollup"));
        return Math.min(1, KernelText.value(rollup, "Pss:") / KernelText.value(rollup, "Rss:"));
    }

    public ProcessNetwork network() {
        return new ProcessNetwork(this);
    }
}
