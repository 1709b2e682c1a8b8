package org.corelink.job.kill;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.corelink.auth.Permission;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.auth.pam.LoginDefinitions;
import org.corelink.auth.pam.ProcessEnder;
import org.corelink.auth.pam.ProcessEnder.EndResult;
import org.corelink.job.kill.KillRule.Verdict;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.source.ProcOwners;
import org.corelink.node.linux.AppArmor;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.shared.Impure;

/**
 * Ends processes that use a GPU of this node: those that are proven to be the user's, and for an administrator those of other people. Each attempt is
 * a line in the audit log. Any thread.
 */
@Impure
public final class ProcessEnding {
    private static final System.Logger LOG = System.getLogger(ProcessEnding.class.getName());

    private final ProcessEnder ender;
    private final Permission permission;
    private final AuditLog audit;
    private final Supplier<List<GpuProcess>> processes;

    /** @param processes those that use a GPU of this node now */
    public ProcessEnding(
            ProcessEnder ender, Permission permission, AuditLog audit, Supplier<List<GpuProcess>> processes) {
        this.ender = ender;
        this.permission = permission;
        this.audit = audit;
        this.processes = processes;
    }

    /**
     * The process that a page showed.
     *
     * @param start as in {@link RunningProcess}
     * @param kill whether the user chose SIGKILL
     */
    record Choice(long pid, long start, boolean kill) {}

    sealed interface Outcome {
        /** The request was carried out, or the process had ended. */
        record Done(EndedProcess process) implements Outcome {}

        /** The user may not end this process. */
        record Refused() implements Outcome {}

        /** The user may end this process after entering the password again. */
        record PasswordNeeded() implements Outcome {}
    }

    /** Ends the process, if the user may do so. Blocks for as long as the account is checked. */
    Outcome end(HttpServletRequest request, Choice choice) throws InterruptedException {
        Optional<Owner> onGpu = processes.get().stream()
                .filter(process -> process.pid() == choice.pid())
                .map(GpuProcess::owner)
                .findFirst();
        Owner owner = onGpu.orElseGet(() -> new ProcOwners(LinuxProcess.PROC).owner(choice.pid()));
        RunningProcess process = owner.running();
        // Otherwise this is a later process with the same id.
        boolean same = process != null && process.start() == choice.start();
        Attempt attempt = new Attempt(request, choice, same ? owner : Owner.UNKNOWN);
        Optional<UnixAccount> account = permission.account(request);
        if (account.isEmpty()) {
            return attempt.refuse("the account cannot be confirmed");
        }
        if (process == null || !same) {
            return attempt.done(EndResult.ENDED);
        }
        if (onGpu.isEmpty()) {
            return attempt.refuse("the process uses no GPU");
        }
        Verdict verdict = judge(owner, process.uid(), request, account.get());
        if (verdict != Verdict.ALLOWED) {
            return attempt.refuse(
                    verdict == Verdict.ONLY_GUESSED ? "the owner is only a guess" : "not allowed for this account");
        }
        if (AppArmor.OF_HOST.blocksSignalsTo(process.pid())) {
            return attempt.refuse("AppArmor blocks signals from this container");
        }
        if (choice.kill() && !attempt.isKillDue()) {
            return attempt.refuse("SIGKILL less than 10 s after SIGTERM");
        }
        return permission.isPasswordRecent(request) ? attempt.send(process) : new Outcome.PasswordNeeded();
    }

    /** An account can have several names, as with a directory service that ignores case. */
    static Verdict judge(Owner owner, long uid, HttpServletRequest request, UnixAccount account) {
        String user = request.getRemoteUser();
        boolean hasUidOfUser = owner.evidence() == Evidence.UID && uid == account.uid();
        return new KillRule(user, request.isUserInRole(Role.ADMIN.roleName()), LoginDefinitions.firstPerson())
                .judge(hasUidOfUser ? user : owner.user(), owner.evidence(), uid);
    }

    private final class Attempt {
        private final HttpServletRequest request;
        private final Choice choice;
        private final Owner owner;

        Attempt(HttpServletRequest request, Choice choice, Owner owner) {
            this.request = request;
            this.choice = choice;
            this.owner = owner;
        }

        String program() {
            return Objects.requireNonNullElse(owner.program(), "n/a");
        }

        boolean isKillDue() {
            return EndedProcess.of(request.getSession()).stream()
                    .anyMatch(ended -> ended.process().equals(owner.running()) && ended.isKillDue(System.nanoTime()));
        }

        Outcome refuse(String reason) {
            record("refused: " + reason);
            return new Outcome.Refused();
        }

        Outcome send(RunningProcess process) throws InterruptedException {
            try {
                EndResult result = ender.end(process, choice.kill());
                return result == EndResult.REFUSED ? refuse("protected process") : done(result);
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Couldn''t kill the process because the PAM helper didn''t respond: {0}",
                        e.getMessage());
                return done(EndResult.FAILED);
            }
        }

        Outcome done(EndResult result) {
            record(
                    switch (result) {
                        case SENT -> "sent";
                        case ENDED -> "had already ended";
                        case REFUSED, FAILED -> "failed";
                    });
            RunningProcess shown =
                    Objects.requireNonNullElse(owner.running(), new RunningProcess(choice.pid(), 0, choice.start()));
            return new Outcome.Done(new EndedProcess(shown, program(), choice.kill(), result, System.nanoTime()));
        }

        private void record(String result) {
            AuditEvent event = AuditEvent.of("end-process", request.getRemoteAddr(), request.getRemoteUser())
                    .with("pid", Long.toString(choice.pid()))
                    .with("owner", Objects.requireNonNullElse(owner.user(), "n/a"))
                    .with("program", program())
                    .with("signal", choice.kill() ? "SIGKILL" : "SIGTERM")
                    .with("result", result);
            audit.record(owner.isGuess() ? event.with("owner-guessed", "true") : event);
        }
    }
}
