package org.corelink.job.reservation;

import static org.corelink.job.reservation.ReservationSyntax.RELEASE;
import static org.corelink.job.reservation.ReservationSyntax.RESERVE;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalReply;

/** Serves {@code corelink reserve} and {@code release}, one at a time, so that simultaneous commands get different GPUs. */
@Impure
public final class ReservationCommands {

    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private final ReservationDesk desk;
    private final ReentrantLock turn = new ReentrantLock(true);

    public ReservationCommands(ReservationDesk desk) {
        this.desk = desk;
    }

    @FunctionalInterface
    private interface Action {
        LocalReply run() throws CommandException, InterruptedException;
    }

    /** For a node that has no reservations. */
    public static List<LocalCommand> refusing(String reason) {
        LocalCommand.ParsedHandler handler = (_, _) -> LocalReply.failure(CommandException.FAILED, reason);
        return List.of(LocalCommand.forViewers(RESERVE, handler), LocalCommand.forViewers(RELEASE, handler));
    }

    public List<LocalCommand> commands() {
        return List.of(
                LocalCommand.forViewers(
                        RESERVE,
                        (request, arguments) -> run(
                                () -> ReserveAction.run(desk, request, arguments, Instant.now(), System.nanoTime()))),
                LocalCommand.forViewers(
                        RELEASE,
                        (request, arguments) -> run(() -> ReleaseAction.run(desk, request, arguments, Instant.now()))));
    }

    private LocalReply run(Action action) throws CommandException, InterruptedException {
        if (!turn.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            return LocalReply.failure(
                    CommandException.FAILED, "Too many reservations are in progress. Nothing was changed. Try again.");
        }
        try {
            return action.run().withPrintableError();
        } finally {
            turn.unlock();
        }
    }
}
