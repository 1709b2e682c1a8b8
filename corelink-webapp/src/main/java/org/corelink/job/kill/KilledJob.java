package org.corelink.job.kill;

import jakarta.servlet.http.HttpSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * The job that the user of a session killed last. Its page shows what became of it.
 *
 * @param signaled the processes that got the signal
 * @param remains what got no signal, and how to stop it; may be empty
 * @param isRepeated whether nothing was sent, because they already had the signal
 * @param isForced whether the signal was SIGKILL instead of SIGTERM
 * @param sentNanos monotonic time of the request
 */
@Impure
public record KilledJob(
        String id,
        KillPlan plan,
        List<RunningProcess> signaled,
        String remains,
        boolean isRepeated,
        boolean isForced,
        long sentNanos) {
    /** A job has this long to exit before SIGKILL is allowed. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    static Optional<KilledJob> of(HttpSession session, String id) {
        return session.getAttribute(KilledJob.class.getName()) instanceof KilledJob job && job.id.equals(id)
                ? Optional.of(job)
                : Optional.empty();
    }

    void storeIn(HttpSession session) {
        session.setAttribute(KilledJob.class.getName(), this);
    }

    /** With what they have started since, such as an upload. */
    List<RunningProcess> survivors() {
        return plan.rescan(signaled);
    }

    boolean mayForce(long nowNanos) {
        return nowNanos - sentNanos >= GRACE.toNanos();
    }

    /**
     * What the page says.
     *
     * @param message key of the text, whose parameters are the other fields
     */
    public record Progress(
            String message,
            String signal,
            int signaled,
            int running,
            int failed,
            boolean offersForce,
            String remains) {}

    Progress progress(long nowNanos) {
        int running = survivors().size();
        boolean offersForce = running > 0 && mayForce(nowNanos);
        int failed = plan.processes().size() - signaled.size();
        String message;
        if (failed > 0) {
            message = "kill.failed";
        } else if (running == 0) {
            message = "kill.done";
        } else if (offersForce) {
            message = "kill.stays";
        } else {
            message = isRepeated ? "kill.waiting" : "kill.sent";
        }
        return new Progress(message, signal(), signaled.size(), running, failed, offersForce, remains);
    }

    private String signal() {
        return isForced ? "SIGKILL" : "SIGTERM";
    }
}
