package org.corelink.node.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.ProcessKind;
import org.corelink.node.owner.ProcessUser;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.node.wire.PayloadParser.InvalidPayloadException;
import org.corelink.node.wire.WireField.GpuColumn;
import org.corelink.node.wire.WireField.Home;
import org.corelink.node.wire.WireField.Of;
import org.corelink.node.wire.WireField.StateDraft;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * The fields with the processes on each GPU. They are personal data: only the sealed format has them, and no
 * command line leaves its node, for it may hold a secret; the name of the program does.
 */
final class ProcessFields {
    /** If a GPU has more jobs, no processes are published: an incomplete list would look complete. */
    static final int MAX_PROCESSES = 8;

    /** Longest name of an account or a program, in characters. */
    static final int MAX_NAME_LENGTH = 32;

    /** The name of an account. */
    static final ValueForm<String> NAME = ValueForm.name(MAX_NAME_LENGTH);

    private static final long MAX_PID = 0xFFFF_FFFFL;
    /** By their place: new ones come last. */
    private static final List<GpuProcess.Type> TYPES = List.of(GpuProcess.Type.values());

    private static final List<ProcessKind> KINDS = List.of(ProcessKind.values());

    /** A later release can add kinds, which are jobs here. */
    private static final int MAX_KIND = 255;

    private static final int MAX_MIB = GpuMetric.MEMORY_USED.highest();

    private static final ValueForm<List<@Nullable Long>> NUMBERS =
            ValueForm.numbers(MAX_PID, TYPES.size() - 1, MAX_MIB, MAX_KIND);

    /** Follows the program if the user is a guess. It is in the same array as the user, so the name never arrives without it. */
    private static final String GUESS = "?";

    private static final ValueForm<List<@Nullable String>> NAMES =
            ValueForm.texts(MAX_NAME_LENGTH, MAX_NAME_LENGTH, GUESS.length());

    /** Of each process: its id, its type, the MiB that it uses, and its kind unless it's an ordinary job. */
    static final GpuColumn<List<GpuProcess>> PROCESSES = new GpuColumn<>(
            "procs",
            53,
            Home.READING,
            ValueForm.list(
                    new ValueForm<>(ProcessFields::fitted, ProcessFields::write, ProcessFields::read), MAX_PROCESSES),
            ProcessFields::published);

    /** Of each of these processes: its user, its program, and a mark if the user is a guess. */
    static final GpuColumn<List<GpuProcess.Owner>> OWNERS = new GpuColumn<>(
            "who",
            54,
            Home.READING,
            ValueForm.list(
                    new ValueForm<>(ProcessFields::fitted, ProcessFields::write, ProcessFields::readOwner),
                    MAX_PROCESSES),
            ProcessFields::owners);

    /** Uptime of the node when each of these processes started, minutes. */
    static final GpuColumn<List<@Nullable Long>> STARTS = new GpuColumn<>(
            "born",
            55,
            Home.READING,
            numbers(StateBounds.MAX_UPTIME_SECONDS / 60),
            gpu -> numbers(gpu, GpuProcess.Owner::startMinutes));

    /** A number of each of these processes that those of the same run share. */
    static final GpuColumn<List<@Nullable Long>> RUNS = new GpuColumn<>(
            "run", 123, Home.READING, numbers(GpuProcess.Owner.MAX_RUN), gpu -> numbers(gpu, GpuProcess.Owner::run));

    /** The users of these processes whose names are long. */
    static final GpuColumn<List<String>> PODS =
            new GpuColumn<>("pods", 115, Home.READING, LongNames.form(MAX_PROCESSES), ProcessFields::pods);

    /** Everything about users, the most important first. */
    static final List<WireField<?>> ALL = List.of(
            PROCESSES, OWNERS, PODS, STARTS, RUNS, FailureField.FAILURES, ReservationFields.PODS, UsageField.USAGE);

    private ProcessFields() {}

    /** A desktop easily has more processes than fit, so its smallest ones make room for jobs. */
    private static @Nullable List<GpuProcess> published(Gpu gpu) {
        List<GpuProcess> all = gpu.reading().processes();
        if (all == null || all.stream().anyMatch(process -> process.pid() < 0 || process.pid() > MAX_PID)) {
            return null;
        }
        if (all.size() <= MAX_PROCESSES) {
            return all;
        }
        return gpu.reading().jobs().count() > MAX_PROCESSES
                ? null
                : all.stream()
                        .sorted(Comparator.comparing(GpuProcess::isJob)
                                .thenComparingInt(process -> Objects.requireNonNullElse(process.memoryMiB(), 0))
                                .reversed())
                        .limit(MAX_PROCESSES)
                        .sorted(Comparator.comparingLong(GpuProcess::pid))
                        .toList();
    }

    private static @Nullable List<GpuProcess.Owner> owners(Gpu gpu) {
        List<GpuProcess> published = published(gpu);
        if (published == null) {
            return null;
        }
        List<GpuProcess.Owner> owners = published.stream()
                .map(GpuProcess::owner)
                .map(ProcessFields::fitted)
                .toList();
        return owners.stream().allMatch(GpuProcess.Owner.UNKNOWN::equals) ? null : owners;
    }

    private static @Nullable List<String> pods(Gpu gpu) {
        List<GpuProcess> published = published(gpu);
        return published == null
                ? null
                : LongNames.of(published.stream()
                        .map(process ->
                                Objects.requireNonNullElse(process.owner().user(), ""))
                        .toList());
    }

    private static ValueForm<List<@Nullable Long>> numbers(long highest) {
        return ValueForm.numbers(
                LongStream.generate(() -> highest).limit(MAX_PROCESSES).toArray());
    }

    /** A number of each process; null if all are unknown. */
    private static @Nullable List<@Nullable Long> numbers(Gpu gpu, Of<GpuProcess.Owner, Long> number) {
        List<GpuProcess> published = published(gpu);
        if (published == null) {
            return null;
        }
        List<@Nullable Long> numbers = new ArrayList<>();
        published.forEach(process -> numbers.add(number.get(process.owner())));
        while (numbers.size() < MAX_PROCESSES) {
            numbers.add(null);
        }
        return numbers;
    }

    private static GpuProcess fitted(GpuProcess process) {
        Integer memory = process.memoryMiB();
        boolean believed = memory != null && memory >= 0 && memory <= MAX_MIB;
        return new GpuProcess(
                process.pid(),
                process.type(),
                believed ? memory : null,
                GpuProcess.Owner.UNKNOWN,
                process.reportedKind());
    }

    private static GpuProcess.Owner fitted(GpuProcess.Owner owner) {
        return remote(cleaned(owner.user()), owner.isGuess(), cleaned(owner.program()), null);
    }

    /** An owner as other nodes know it. */
    private static GpuProcess.Owner remote(
            @Nullable String user, boolean isGuess, @Nullable String program, @Nullable Long startMinutes) {
        GpuProcess.Owner owner = GpuProcess.Owner.ofProgram(user, program, startMinutes);
        return user != null && isGuess ? owner.of(new ProcessUser(user, Evidence.REMOTE_GUESS)) : owner;
    }

    private static @Nullable String cleaned(@Nullable String text) {
        String clean = text == null ? "" : PrintableText.clean(text, MAX_NAME_LENGTH);
        return clean.isEmpty() ? null : clean;
    }

    private static void write(JsonGenerator out, GpuProcess process) {
        Integer memory = process.memoryMiB();
        NUMBERS.writer()
                .write(
                        out,
                        Arrays.asList(
                                process.pid(),
                                (long) TYPES.indexOf(process.type()),
                                memory == null ? null : (Long) memory.longValue(),
                                process.reportedKind() == null
                                        ? null
                                        : (Long) (long) KINDS.indexOf(process.reportedKind())));
    }

    private static void write(JsonGenerator out, GpuProcess.Owner owner) {
        NAMES.writer().write(out, Arrays.asList(owner.user(), owner.program(), owner.isGuess() ? GUESS : null));
    }

    private static GpuProcess read(PayloadParser in, String field) throws InvalidPayloadException {
        List<@Nullable Long> numbers = NUMBERS.reader().read(in, field);
        Long pid = numbers.get(0);
        Long type = numbers.get(1);
        Long memory = numbers.get(2);
        Long kind = numbers.get(3);
        if (pid == null || type == null) {
            throw new InvalidPayloadException(field + " has a process without id or type");
        }
        return new GpuProcess(
                pid,
                TYPES.get(type.intValue()),
                memory == null ? null : (Integer) memory.intValue(),
                GpuProcess.Owner.UNKNOWN,
                kind == null ? null : kind < KINDS.size() ? KINDS.get(kind.intValue()) : ProcessKind.JOB);
    }

    private static GpuProcess.Owner readOwner(PayloadParser in, String field) throws InvalidPayloadException {
        List<@Nullable String> names = NAMES.reader().read(in, field);
        return remote(names.get(0), GUESS.equals(names.get(2)), names.get(1), null);
    }

    /**
     * The processes of the GPU with that index; null if they are unknown. A heartbeat can have room for the processes, but not for their
     * users.
     */
    static @Nullable List<GpuProcess> in(StateDraft draft, int index) {
        List<GpuProcess> sent = sent(draft, index);
        StateDraft before = draft.supplement();
        if (before == null || (sent == null && draft.has(PROCESSES, index))) {
            return sent;
        }
        return joined(sent, before.own(PROCESSES, index));
    }

    /** The newer draft; the older draft fills its missing values. Its processes have their owners. */
    static StateDraft joined(StateDraft newer, @Nullable StateDraft older) {
        StateDraft all = older == null ? newer.copy() : newer.with(older);
        List<@Nullable List<GpuProcess>> processes = new ArrayList<>();
        for (int index : newer.gpus()) {
            List<GpuProcess> sent = sent(newer, index);
            boolean isOver = sent == null && newer.has(PROCESSES, index);
            processes.add(older == null || isOver ? sent : joined(sent, older.own(PROCESSES, index)));
        }
        List.of(OWNERS, PODS, STARTS, RUNS).forEach(all::remove);
        all.remove(PROCESSES);
        if (processes.stream().anyMatch(Objects::nonNull)) {
            all.put(PROCESSES, processes);
        }
        return all;
    }

    private static @Nullable List<GpuProcess> joined(
            @Nullable List<GpuProcess> sent, @Nullable List<GpuProcess> before) {
        if (sent == null || before == null) {
            return or(sent, before);
        }
        return sent.stream()
                .map(process -> before.stream()
                        .filter(each -> each.pid() == process.pid())
                        .findFirst()
                        .map(each -> withOwner(process, each.owner()))
                        .orElse(process))
                .toList();
    }

    /** A process with what was known about it before, where that is missing or cut. */
    private static GpuProcess withOwner(GpuProcess process, GpuProcess.Owner before) {
        GpuProcess.Owner owner = process.owner();
        String user = owner.user();
        String known = before.user();
        boolean isCut = user != null && user.length() == MAX_NAME_LENGTH && known != null && known.startsWith(user);
        return process.with(remote(
                        user == null || isCut ? known : user,
                        user == null ? before.isGuess() : owner.isGuess(),
                        or(owner.program(), before.program()),
                        or(owner.startMinutes(), before.startMinutes()))
                .withRun(or(owner.run(), before.run())));
    }

    private static <T> @Nullable T or(@Nullable T value, @Nullable T before) {
        return value == null ? before : value;
    }

    /** The processes that a payload itself has. */
    private static @Nullable List<GpuProcess> sent(StateDraft draft, int index) {
        List<GpuProcess> processes = draft.own(PROCESSES, index);
        if (processes == null) {
            return null;
        }
        List<GpuProcess.Owner> owners = draft.own(OWNERS, index);
        List<@Nullable Long> starts = Objects.requireNonNullElse(draft.own(STARTS, index), List.of());
        List<@Nullable Long> runs = Objects.requireNonNullElse(draft.own(RUNS, index), List.of());
        List<String> pods = draft.own(PODS, index);
        List<GpuProcess> owned = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            GpuProcess process = processes.get(i);
            GpuProcess.Owner owner = owners != null && i < owners.size() ? owners.get(i) : process.owner();
            String user = owner.user();
            owned.add(process.with(remote(
                            user == null ? null : LongNames.whole(user, pods, i),
                            owner.isGuess(),
                            owner.program(),
                            i < starts.size() ? starts.get(i) : owner.startMinutes())
                    .withRun(i < runs.size() ? runs.get(i) : owner.run())));
        }
        return owned;
    }
}
