package org.corelink.job.local;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.job.FailureCause;
import org.corelink.job.FailureCause.Kind;
import org.corelink.job.local.TracebackParser.Origin;
import org.corelink.job.local.TracebackParser.Traceback;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * What the end of a job's log says.
 *
 * <p>The last Python traceback counts, unless it's that of another thread, or only reports that another process has failed. A known cause
 * anywhere in its chain beats its type. Errors that the job has recovered from don't count. Without a traceback, the last lines are searched
 * for the known causes.
 *
 * @param cause null if none is found
 * @param excerpt the last lines up to the error, without control characters
 */
public record LogEnd(@Nullable FailureCause cause, String excerpt) {
    public static final LogEnd NONE = new LogEnd(null, "");

    /** A node keeps 20,000 records in memory. */
    private static final int MAX_EXCERPT = 1_000;

    private static final int MAX_EXCERPT_LINES = 12;
    private static final int MAX_LINE = 400;

    /** An abort in C++ prints its stack after the message. */
    private static final int LAST_LINES = 60;

    /** Fewer lines of progress can follow a fatal error, as when progress bars close. */
    private static final int MIN_PROGRESS_LINES = 3;

    private static final int MAX_CLOSING_LINES = 10;

    private static final Pattern ESCAPES = Pattern.compile("\\e\\[[0-9;?]*+[A-Za-z]");

    /** Errors whose cause is only in the output before them: a worker's death, or a library that TensorFlow couldn't set up. */
    private static final Pattern SYMPTOM = Pattern.compile("exited unexpectedly|Blas \\w++ launch failed"
            + "|Attempting to perform BLAS operation|Failed to get convolution algorithm|DNN library");

    /** torchrun's report of a rank that got a signal other than SIGABRT, and so has printed nothing. */
    private static final Pattern KILLED_RANK = Pattern.compile("failed \\(exitcode: -(?!6\\))[0-9]++\\) local_rank");

    /** They report the failure of another process, or a signal from its launcher. */
    private static final Set<String> RELAYS = Set.of(
            "ChildFailedError",
            "CalledProcessError",
            "ProcessRaisedException",
            "ProcessExitedException",
            "SignalException");

    /** The other ranks fail like this when one has exited. */
    private static final Pattern LOST_PEER = Pattern.compile(
            "Connection (?:closed|reset) by (?:remote )?peer|Broken pipe|NCCL|nccl|DistBackendError|DistNetworkError");

    /** These also report another process's failure, but their type counts if the log has nothing better. */
    private static final Pattern WRAPPER = Pattern.compile(
            "(?i:See (?:stack trace|root cause))|Engine(?:Dead|Generate)Error|Engine core initialization failed");

    /** A parent can report a child's failure with these, in any words. */
    private static final Set<String> GENERAL_TYPES =
            Set.of("RuntimeError", "Exception", "ActorDiedError", "RayActorError");

    /** Reads a failed job's log. If {@code isError} is false, as after a signal, the result only has the last lines. */
    public static LogEnd of(String text, boolean isError) {
        List<String> lines = lines(text);
        return isError ? new Analysis(lines).failure() : new LogEnd(null, excerpt(lines));
    }

    /** Reads the log of a job that exited with 0. The result is {@link #NONE} unless the log ends with a traceback, of any thread. */
    public static LogEnd ofSuccess(String text) {
        return new Analysis(lines(text)).success();
    }

    private static List<String> lines(String text) {
        return ESCAPES.matcher(text)
                .replaceAll("")
                .lines()
                .map(line ->
                        line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ").stripTrailing())
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Chooses among the errors of all processes. Tracebacks and output are sorted latest first. */
    private static final class Analysis {
        private final List<String> lines;
        private final List<Traceback> tracebacks = new ArrayList<>();
        private final List<LogLine> output = new ArrayList<>();

        /** The job has recovered from the errors before this line. */
        private final int recovered;

        Analysis(List<String> lines) {
            this.lines = lines;
            for (List<LogLine> process : IntStream.range(0, lines.size())
                    .mapToObj(index -> LogLine.parse(index, lines.get(index)))
                    .filter(line -> !line.text().isEmpty())
                    .collect(Collectors.groupingBy(LogLine::process))
                    .values()) {
                TracebackParser parser = new TracebackParser(process);
                tracebacks.addAll(parser.tracebacks());
                output.addAll(parser.output());
            }
            tracebacks.removeIf(each -> each.origin() == Origin.IGNORED);
            tracebacks.sort(Comparator.comparingInt(each -> -each.line().index()));
            output.sort(Comparator.comparingInt(line -> -line.index()));
            recovered = Math.max(
                    output.stream()
                            .filter(LogLine::isProgress)
                            .skip(MIN_PROGRESS_LINES - 1)
                            .mapToInt(LogLine::index)
                            .findFirst()
                            .orElse(-1),
                    output.stream()
                            .filter(LogLine::isRecovery)
                            .mapToInt(LogLine::index)
                            .findFirst()
                            .orElse(-1));
        }

        LogEnd failure() {
            List<Traceback> fatal = tracebacks.stream()
                    .filter(each -> each.origin() != Origin.THREAD)
                    .toList();
            // PyTorch only puts the rank before an uncaught exception, so any progress after that is another rank's.
            List<Traceback> recent = fatal.stream()
                    .filter(each -> each.line().index() > recovered
                            || each.line().process().contains("[rank"))
                    .toList();
            Optional<Traceback> error = deciding(recent);
            Optional<LogLine> killed = output.stream()
                    .filter(line -> KILLED_RANK.matcher(line.text()).find())
                    .findFirst();
            if (killed.isPresent() && error.stream().allMatch(Analysis::isLostPeer)) {
                return new LogEnd(null, excerpt(List.of(lines.get(killed.get().index()))));
            }
            return error.map(this::explain)
                    .or(() -> causesInOutput().findFirst().map(this::result))
                    // Other workers make progress until their launcher notices the failure.
                    .or(() -> recent.isEmpty()
                            ? Optional.empty()
                            : deciding(fatal).map(this::explain))
                    .orElseGet(() -> new LogEnd(null, excerpt(lines)));
        }

        LogEnd success() {
            List<Traceback> recent = tracebacks.stream()
                    .filter(each -> each.line().index() > recovered)
                    .toList();
            if (recent.isEmpty()) {
                return NONE;
            }
            Traceback last = recent.getFirst();
            List<LogLine> closing = output.stream()
                    .filter(line -> line.index() > last.line().index() && !line.isWandb())
                    .toList();
            // torchrun's message has several lines for each rank.
            boolean isAtEnd =
                    (closing.size() <= MAX_CLOSING_LINES || last.type().equals("ChildFailedError"))
                            && closing.stream().noneMatch(LogLine::isProgress);
            Traceback error = deciding(recent).orElse(last);
            return isAtEnd && !error.type().equals("KeyboardInterrupt") ? explain(error) : NONE;
        }

        private static Optional<Traceback> deciding(List<Traceback> all) {
            Set<String> seen = new HashSet<>();
            // Only the last exception of each process has ended it.
            return all.stream()
                    .filter(each -> each.cause().isPresent() || !(RELAYS.contains(each.type()) || isWrapper(each)))
                    .filter(each -> seen.add(source(each)))
                    .min(Comparator.comparing(Analysis::isLostPeer))
                    .or(() -> all.stream().filter(Analysis::isWrapper).findFirst());
        }

        private LogEnd explain(Traceback error) {
            boolean isIndirect = isWrapper(error)
                    || isLostPeer(error)
                    || SYMPTOM.matcher(error.line().text()).find();
            return error.cause()
                    .filter(KnownCause::isSpecific)
                    .or(() -> isIndirect || GENERAL_TYPES.contains(error.type())
                            ? causeInWorker(error)
                            : Optional.empty())
                    .or(() -> isIndirect
                            ? causesInOutput().filter(KnownCause::isMemory).findFirst()
                            : Optional.empty())
                    .or(error::cause)
                    .map(this::result)
                    .orElseGet(() -> result(
                            new FailureCause(Kind.EXCEPTION, error.type()),
                            error.line().index()));
        }

        /** Searches the last traceback of each other process, and of a thread if the error blames one. */
        private Optional<KnownCause> causeInWorker(Traceback error) {
            Set<String> seen = new HashSet<>(Set.of(source(error)));
            boolean blamesThread = error.line().text().contains("thread");
            return tracebacks.stream()
                    .filter(each -> each.line().index() > recovered && seen.add(source(each)))
                    .filter(each -> each.origin() != Origin.THREAD || blamesThread)
                    .filter(each -> each.origin() != Origin.MAIN
                            || !each.line().process().isEmpty())
                    .flatMap(each -> each.cause().stream())
                    .filter(KnownCause::isSpecific)
                    .findFirst();
        }

        private Stream<KnownCause> causesInOutput() {
            return output.stream()
                    .limit(LAST_LINES)
                    .filter(line -> line.index() > recovered && !line.isWarning())
                    .flatMap(line -> KnownCause.find(List.of(line), false).stream());
        }

        private static String source(Traceback traceback) {
            return traceback.line().process() + traceback.origin();
        }

        private static boolean isWrapper(Traceback traceback) {
            return WRAPPER.matcher(traceback.line().text()).find();
        }

        private static boolean isLostPeer(Traceback traceback) {
            return traceback.cause().filter(KnownCause::isSpecific).isEmpty()
                    && LOST_PEER.matcher(traceback.line().text()).find();
        }

        private LogEnd result(KnownCause cause) {
            return result(new FailureCause(cause.kind(), ""), cause.index());
        }

        private LogEnd result(FailureCause cause, int index) {
            return new LogEnd(cause, excerpt(lines.subList(0, index + 1)));
        }
    }

    private static String excerpt(List<String> all) {
        List<String> lines = all.stream()
                .skip(Math.max(0, all.size() - MAX_EXCERPT_LINES))
                .map(line -> PrintableText.cut(line, MAX_LINE).stripTrailing())
                .toList();
        int first = lines.size();
        int length = 0;
        while (first > 0 && length + lines.get(first - 1).length() < MAX_EXCERPT) {
            length += lines.get(--first).length() + 1;
        }
        return String.join("\n", lines.subList(first, lines.size()));
    }
}
