package org.corelink.job.run;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.local.JobName;
import org.corelink.job.local.RunRequest;
import org.corelink.job.reservation.ReservationSyntax;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.linux.Uptime;
import org.corelink.node.owner.ProcessAccount;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.shared.text.PeriodEnd;
import org.corelink.shared.text.ShellWord;
import org.corelink.shared.text.TypedEnd;
import org.corelink.ui.terminal.ClientTerminal;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.jspecify.annotations.Nullable;

/**
 * What {@code corelink run} asks.
 *
 * @param pid process id of the command
 * @param count number of GPUs
 * @param search for suitable GPUs, as typed
 * @param end of the reservation at the latest; null for the end of the program
 * @param endText the same in words; empty for none
 * @param waits whether the command waits for GPUs
 * @param waitsForMaintenance whether it also waits on a node in maintenance, instead of being refused
 * @param since when it began to wait, after the start of the host; null if a former release has sent the question
 * @param waited for how long it has waited
 * @param program its name; empty for a shell
 * @param zone of the user's shell
 * @param arguments the beginning of the command; null if only the process's command line has it
 */
@Impure
record RunQuestion(
        long pid,
        int count,
        String search,
        @Nullable PeriodEnd end,
        String endText,
        boolean waits,
        boolean waitsForMaintenance,
        @Nullable Duration since,
        Duration waited,
        String program,
        ZoneRules zone,
        Submission submission,
        @Nullable List<String> arguments,
        JobOptions options) {
    /** The fields of the requests {@code run} and {@code submit}. */
    static final String FIELDS = "gpus search for wait since zone name arg omitted time share first max-running";

    /** Of 0.03.0. Adds the fields of a {@link Submission}. Only sent with {@code --name} or {@code --detach}. */
    static final String WITH_SUBMISSION = "corelink-run-3";

    /** Of 0.02.1, and of builds before it, which understand only unique names of GPUs. */
    static final String FIRST = "corelink-run-2";

    /** The same fields, from {@code --run}. Scripts that use this form don't expect a refusal for maintenance. */
    static final String FLAG_FORM = "corelink-run-2-flag";

    static final String FORMER = "corelink-run-1";
    private static final int MAX_BYTES = 4_096;
    private static final int MOST = 999;

    /**
     * What {@code --name} and {@code --detach} add.
     *
     * @param name empty to name the job after its script
     * @param log the absolute path of a detached job's output; empty in the foreground
     * @param words how many of the process's last arguments are the command; negative if unknown
     * @param omitted see {@link JobCommand#omittedVariables}
     */
    record Submission(String name, String log, int words, String omitted) {
        static final Submission NONE = new Submission("", "", -1, "");

        Submission {
            if (!name.isEmpty() && (name.isBlank() || !PrintableText.isPrintable(name, JobLabels.MAX_NAME))) {
                throw new IllegalArgumentException(
                        "--name must have 1 to " + JobLabels.MAX_NAME + " printable characters.");
            }
            if (!log.isEmpty() && !isPath(log)) {
                throw new IllegalArgumentException("The log's path can have at most " + JobCommand.MAX_PATH_LENGTH
                        + " printable characters. Choose another one with --output.");
            }
        }

        boolean isDetached() {
            return !log.isEmpty();
        }
    }

    /** Whether a record can keep this absolute path exactly. */
    static boolean isPath(String text) {
        return text.startsWith("/")
                && !text.contains("\uFFFD")
                && PrintableText.isPrintable(text, JobCommand.MAX_PATH_LENGTH);
    }

    /** @throws IllegalArgumentException with the valid form if the user typed something invalid */
    static RunQuestion of(QueueMessage message) throws CommandException, IOException {
        long count = message.number("gpus");
        if (count == 0 || count > MOST) {
            throw CommandException.usage("The number of GPUs must be between 1 and " + MOST + ".");
        }
        JobOptions options = JobOptions.parse(message.text("time"), message.text("share"));
        if (options.isShared() && count > 1) {
            throw CommandException.usage("Only jobs with one GPU can share it. For " + count + " GPUs, use --share 1.");
        }
        Duration since = Duration.ofMillis(10 * message.number("since"));
        Duration waited = waited(since);
        Instant typed = Instant.now().minus(waited);
        ZoneRules zone = ClientTerminal.parseZone(message.text("zone"));
        PeriodEnd end = end(message.text("for"), typed, zone);
        return new RunQuestion(
                message.has("pid") ? message.number("pid") : 0,
                (int) count,
                message.text("search"),
                end,
                end == null ? "" : end.text(typed, zone),
                !message.text("wait").equals("no"),
                message.text("wait").equals("always"),
                since,
                waited,
                message.arguments().stream()
                        .findFirst()
                        .map(RunQuestion::fileName)
                        .orElse(""),
                zone,
                new Submission(message.text("name"), message.text("log"), -1, message.text("omitted")),
                message.arguments(),
                options.withFirst(message.has("first") ? Instant.now().toEpochMilli() : 0));
    }

    static String fileName(String word) {
        return PrintableText.clean(word.substring(word.lastIndexOf('/') + 1), Reservation.MAX_PURPOSE);
    }

    /** The value of {@code --until} comes with that word in front. */
    private static @Nullable PeriodEnd end(String text, Instant typed, ZoneRules zone) {
        return text.isEmpty() ? null : TypedEnd.FOR.read(text, typed, zone, TypedEnd.Limit.RESERVATION);
    }

    /**
     * Reads the texts that the {@code lib/run} of a release up to 0.03.0 sends. Each ends with a zero byte.
     *
     * @throws IOException if the sender is a different program, or the question is meant for a former console
     * @throws IllegalArgumentException with the valid form if the user typed something invalid
     */
    static RunQuestion read(InputStream in) throws IOException {
        String first = text(in);
        boolean isFormer = first.equals(FORMER);
        if (!List.of(FORMER, FIRST, FLAG_FORM, WITH_SUBMISSION).contains(first)) {
            throw new IOException("the sender is not corelink --run");
        }
        String process = text(in);
        if (isFormer && process.startsWith("0")) {
            throw new IOException("the command also knows " + FIRST + ", and asks again");
        }
        long pid = number(process);
        long count = number(text(in));
        if (count == 0 || count > MOST) {
            throw new IOException("the question is damaged");
        }
        String search = text(in);
        String end = text(in);
        boolean waits = text(in).equals("yes");
        Duration time = isFormer ? Duration.ofSeconds(number(text(in))) : Duration.ofMillis(10 * number(text(in)));
        Duration waited = isFormer ? time : waited(time);
        ZoneRules zone = ClientTerminal.parseZone(text(in));
        String program = PrintableText.clean(text(in), Reservation.MAX_PURPOSE);
        Submission submission = first.equals(WITH_SUBMISSION)
                ? new Submission(text(in), text(in), (int) Math.min(Integer.MAX_VALUE, number(text(in))), "")
                : Submission.NONE;
        // A command that asks again after a restart of the console means the time at which it was typed.
        Instant typed = Instant.now().minus(waited);
        PeriodEnd read = end(end, typed, zone);
        return new RunQuestion(
                pid,
                (int) count,
                search,
                read,
                read == null ? "" : read.text(typed, zone),
                waits,
                waits && (isFormer || first.equals(FLAG_FORM)),
                isFormer ? null : time,
                waited,
                program,
                zone,
                submission,
                null,
                JobOptions.NONE);
    }

    private static Duration waited(Duration since) {
        return Duration.ofSeconds(Math.max(0, Uptime.now().minus(since).toSeconds()));
    }

    private static String text(InputStream in) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (int next = in.read(); next != 0; next = in.read()) {
            if (next < 0) {
                throw new IOException("the question is incomplete");
            }
            if (text.size() == MAX_BYTES) {
                throw new IllegalArgumentException("An option's value is longer than 4 KiB.");
            }
            text.write(next);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private static long number(String text) throws IOException {
        if (!text.matches("[0-9]{1,12}")) {
            throw new IOException("the question is damaged");
        }
        return Long.parseLong(text);
    }

    static String user(RunningProcess process) {
        return Objects.requireNonNullElse(
                ProcessAccount.of(LinuxProcess.of(process.pid())), Long.toString(process.uid()));
    }

    /** The job as its record describes it. {@code wrapper} is null unless the process is a detached job of 0.03.0. */
    RunRequest toRequest(RunningProcess process, @Nullable RunningProcess wrapper) {
        LinuxProcess source = LinuxProcess.of(process.pid());
        return toRequest(
                process,
                user(process),
                source.workingDirectory().map(Path::toString).orElse(""),
                arguments == null ? command(source.arguments()) : arguments,
                wrapper);
    }

    /** The same for a further job of a batch, without reading its process again. */
    RunRequest toRequestLike(RunRequest first) {
        return toRequest(
                first.process(), first.user(), first.command().directory(), Objects.requireNonNull(arguments), null);
    }

    private RunRequest toRequest(
            RunningProcess process,
            String user,
            String directory,
            List<String> words,
            @Nullable RunningProcess wrapper) {
        String script =
                words.isEmpty() ? RunRequest.SHELL : PrintableText.clean(JobName.of(words), Reservation.MAX_PURPOSE);
        return new RunRequest(
                process,
                user,
                submission.name().isEmpty() ? script : submission.name(),
                count,
                since(Uptime.now()),
                new JobCommand(
                        words.stream().map(ShellWord::of).collect(Collectors.joining(" ")),
                        directory,
                        submission.log(),
                        "",
                        "",
                        "",
                        submission.omitted(),
                        ""),
                wrapper);
    }

    /** The program and its arguments, given the command line of {@code lib/run}; empty for a shell. */
    List<String> command(List<String> arguments) {
        if (submission.words >= 0 && submission.words <= arguments.size()) {
            return arguments.subList(arguments.size() - submission.words, arguments.size());
        }
        // The interpreter, the script and the verb come first.
        for (int i = 3; i < arguments.size() && !program.isEmpty(); i++) {
            String word = arguments.get(i);
            if (fileName(word).equals(program)
                    && !word.matches("(?s)[A-Za-z_]\\w*+=.*+")
                    && !takesValue(arguments.get(i - 1))) {
                return arguments.subList(i, arguments.size());
            }
        }
        return program.isEmpty() ? List.of() : List.of(program);
    }

    private static boolean takesValue(String word) {
        return word.equals("--port")
                || ReservationSyntax.RUN
                        .option(word)
                        .filter(option -> option.arity() != CommandSyntax.Arity.NONE)
                        .isPresent();
    }

    /** Whether the command is of a former release. */
    boolean isFormer() {
        return since == null;
    }

    /** When the command began to wait, given when it has connected, both after the start of the host. */
    Duration since(Duration arrival) {
        return since == null || since.compareTo(arrival) > 0 ? arrival.minus(waited) : since;
    }

    /** @throws IllegalArgumentException if nobody can understand the search; the message states the reason */
    Query query() {
        return switch (Query.parse(search)) {
            case QueryResult.Understood(Query query) -> query;
            case QueryResult.Misunderstood(String message, int _) -> throw new IllegalArgumentException(message);
        };
    }
}
