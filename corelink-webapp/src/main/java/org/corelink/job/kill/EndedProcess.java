package org.corelink.job.kill;

import jakarta.servlet.http.HttpSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.auth.pam.ProcessEnder.EndResult;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * A process that the user of a session wanted to end. The page shows what has become of it.
 *
 * @param program its name
 * @param kill whether the signal was SIGKILL instead of SIGTERM
 * @param sentNanos time of the request, monotonic
 */
@Impure
public record EndedProcess(RunningProcess process, String program, boolean kill, EndResult result, long sentNanos) {
    /** A process has this time to end by itself before the page offers SIGKILL. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** For this time, the page shows a process that has ended. */
    private static final Duration SHOWN = Duration.ofMinutes(1);

    private static final String SESSION_ATTRIBUTE = EndedProcess.class.getName();

    /**
     * A line of the page.
     *
     * @param message key of the text, with program, process id and signal as parameters
     * @param killable whether the page offers SIGKILL
     */
    public record EndedLine(
            String message, String program, String pid, String signal, String start, boolean killable) {}

    /** Those of a session, the newest last. */
    @SuppressWarnings("unchecked") // Only this class writes the attribute.
    public static List<EndedProcess> of(HttpSession session) {
        return session.getAttribute(SESSION_ATTRIBUTE) instanceof List<?> list ? (List<EndedProcess>) list : List.of();
    }

    /** Adds this one to those of a session, and removes those that the page no longer shows. */
    public void addTo(HttpSession session) {
        synchronized (EndedProcess.class) {
            Stream<EndedProcess> others = of(session).stream()
                    .filter(other -> !other.process.equals(process))
                    .filter(other -> other.line(sentNanos).isPresent());
            session.setAttribute(
                    SESSION_ATTRIBUTE, Stream.concat(others, Stream.of(this)).toList());
        }
    }

    /** Whether the process had its time to end after SIGTERM. */
    public boolean isKillDue(long nowNanos) {
        return result == EndResult.SENT && nowNanos - sentNanos >= PATIENCE.toNanos();
    }

    /** The line about the process; empty if it ended some time ago. */
    Optional<EndedLine> line(long nowNanos) {
        return line(result == EndResult.SENT && process.isThere(), nowNanos);
    }

    Optional<EndedLine> line(boolean running, long nowNanos) {
        if (!running && nowNanos - sentNanos >= SHOWN.toNanos()) {
            return Optional.empty();
        }
        boolean killable = running && isKillDue(nowNanos);
        return Optional.of(new EndedLine(
                message(running, killable),
                program,
                Long.toString(process.pid()),
                signal(),
                Long.toString(process.start()),
                killable));
    }

    private String message(boolean running, boolean killable) {
        return switch (result) {
            case SENT -> killable ? "end.stays" : running ? "end.sent" : "end.done";
            case ENDED -> "end.gone";
            case REFUSED, FAILED -> "end.failed";
        };
    }

    /** Name of the signal. */
    public String signal() {
        return kill ? "SIGKILL" : "SIGTERM";
    }
}
