package org.corelink.job.run;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.JobOptions;
import org.corelink.job.WaitReason;
import org.corelink.job.local.JournalEntry;
import org.corelink.job.queue.Lease;
import org.corelink.job.queue.QueueClient;
import org.corelink.job.queue.QueueClient.Presence;
import org.corelink.job.queue.QueueEffect;
import org.corelink.job.queue.QueueEvent;
import org.corelink.job.queue.QueueSnapshot;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.jspecify.annotations.Nullable;

/** The processes that wait for the queue's word: commands in the foreground, and runners' children that have claimed a job. Only for the queue's thread. */
@Impure
final class QueueConnections {
    private final Map<RunningProcess, RunConnection> commands = new HashMap<>();
    private final Map<RunningProcess, Claimant> claimants = new HashMap<>();
    private final QueueThread queue;
    private final Runners runners;
    private final RunMessages messages;

    private record Claimant(LineChannel channel, String program) {}

    QueueConnections(QueueThread queue, Runners runners, RunMessages messages) {
        this.queue = queue;
        this.runners = runners;
        this.messages = messages;
    }

    void add(RunConnection run) {
        Optional.ofNullable(commands.put(run.job.process(), run)).ifPresent(old -> old.channel.close());
    }

    void add(QueueEvent.Claim claim, String program, LineChannel channel) {
        Optional.ofNullable(claimants.put(claim.process(), new Claimant(channel, program)))
                .ifPresent(old -> old.channel.close());
    }

    /** Passes the reason of a queued job on to its command, if it has one. */
    void onListed(JournalEntry entry) {
        WaitReason reason = entry.job().findings().waiting();
        RunConnection run = entry.checkpoint() == null
                ? null
                : commands.get(entry.checkpoint().command());
        if (run != null && reason != null) {
            run.setWaitReason(entry.job().number(), reason);
        }
    }

    /** A command already is the process that becomes the job, so it only has to be there. */
    void claimFor(QueueEffect.Offer offer) {
        QueueEvent.Contact contact = contact(offer.client());
        RunConnection run = commands.get(offer.client().process());
        if (queue.snapshot().clients().containsKey(offer.client())) {
            queue.apply(
                    run != null && contact.presence() == Presence.CONNECTED
                            ? new QueueEvent.Claim(offer.number(), "", run.job.process(), run.job.wrapper(), false)
                            : contact);
        }
    }

    /** Returns whether it went to a runner. A process that misses the response asks again. {@code options} are those of its record. */
    boolean start(QueueEffect.Start start, @Nullable JobOptions options) {
        // corelink edit may have changed the limit.
        String limit = options == null ? "" : "time " + Objects.toString(options.limitSeconds(), "") + "\n";
        Lease lease = start.lease();
        Optional.ofNullable(commands.remove(lease.process())).ifPresent(run -> {
            boolean isEdited = options != null
                    && !Objects.equals(
                            options.timeLimit(), run.question.options().timeLimit());
            run.say(List.of(warning(lease, options, run.question.zone(), run.showsNames)));
            run.start(start.number(), lease, isEdited ? limit : "", messages);
        });
        Claimant claimant = claimants.remove(lease.process());
        if (claimant != null) {
            String warning = warning(lease, options, ZoneId.systemDefault().getRules(), false);
            claimant.channel.sendLast((start.warning().isEmpty() ? "" : "say Warning: " + start.warning() + "\n")
                    + (warning.isEmpty() ? "" : QueueProtocol.line("say " + warning) + "\n")
                    + limit
                    + messages.start(start.number(), claimant.program, lease, false, false));
        }
        return claimant != null;
    }

    private String warning(Lease lease, @Nullable JobOptions options, ZoneRules zone, boolean showsNames) {
        Reservation held = lease.reservation();
        return messages.notes(zone, showsNames)
                .warning(held.user(), options == null ? null : options.timeLimit(), held.gpus());
    }

    void dismiss(RunningProcess process) {
        Optional.ofNullable(claimants.remove(process)).ifPresent(claimant -> claimant.channel.sendLast("later"));
        Optional.ofNullable(commands.get(process))
                .ifPresent(run ->
                        refuse(run, CommandException.NO_EXIT_CODE, "The job was cancelled while it was queued."));
    }

    /** A command that was told won't ask again, even if it is suspended now. */
    void refuse(RunConnection run, int code, String reason) {
        if (commands.remove(run.job.process(), run) && run.channel.sendLast("end " + code + " " + reason)) {
            queue.post(new QueueEvent.Contact(run.request.client(), Presence.GONE, ""));
        }
    }

    Set<Long> waitingPids() {
        return Stream.concat(
                        queue.snapshot().clients().keySet().stream()
                                .filter(QueueClient::isCommand)
                                .map(QueueClient::process),
                        commands.values().stream().map(run -> run.job.wrapper()))
                .filter(Objects::nonNull)
                .map(RunningProcess::pid)
                .collect(Collectors.toSet());
    }

    /** Called once a second. */
    void review() {
        queue.snapshot().clients().forEach((client, known) -> {
            QueueEvent.Contact contact = contact(client);
            if (!contact.equals(known)) {
                queue.apply(contact);
            }
        });
        QueueSnapshot snapshot = queue.snapshot();
        runners.all().stream()
                .filter(runner -> !snapshot.busyClients().contains(runner.client))
                .forEach(runners::retireIfUnused);
        if (!commands.isEmpty()) {
            reviewCommands(snapshot);
        }
    }

    private QueueEvent.Contact contact(QueueClient client) {
        RunningProcess process = client.process();
        boolean isConnected = client.isCommand()
                ? commands.computeIfPresent(process, (_, run) -> run.channel.poll() ? run : null) != null
                : runners.of(client).poll().isPresent();
        if (!isConnected && process == null) {
            runners.restart(
                    client.uid(),
                    Objects.requireNonNull(queue.snapshot().users().get(client)));
            return new QueueEvent.Contact(client, Presence.DISCONNECTED, runners.lastFailure(client.uid()));
        }
        Presence presence =
                isConnected ? Presence.CONNECTED : process.isThere() ? Presence.DISCONNECTED : Presence.GONE;
        boolean isSuspended = client.isCommand()
                && presence != Presence.GONE
                && LinuxProcess.of(process.pid())
                        .stat()
                        .filter(ProcStat::isStopped)
                        .isPresent();
        return new QueueEvent.Contact(client, isSuspended ? Presence.SUSPENDED : presence, "");
    }

    /** Refuses the commands that can no longer start, and tells the others their positions. */
    private void reviewCommands(QueueSnapshot snapshot) {
        Map<QueueClient, Integer> positions = snapshot.positions();
        Map<List<Object>, Optional<String>> obstacles = new HashMap<>();
        for (RunConnection run : List.copyOf(commands.values())) {
            Integer position = positions.get(run.request.client());
            if (!run.question.waits() || (position == null && !snapshot.isStorageFailing())) {
                continue;
            }
            if (run.request.end() != null && run.request.end().minutes(Instant.now()) <= 0) {
                refuse(run, CommandException.NONE_FREE, "No GPUs became free before " + run.question.endText() + ".");
            } else if (!run.isDetached()) {
                // A detached job outlasts a GPU that is missing for a while, because nobody is there to submit it
                // again.
                obstacles
                        .computeIfAbsent(
                                List.of(run.request.count(), run.search),
                                _ -> messages.impossibility(run.question, run.search))
                        .ifPresentOrElse(
                                reason -> refuse(run, CommandException.TOO_MANY, reason),
                                () -> run.report(
                                        Objects.requireNonNullElse(position, 1),
                                        snapshot.isStorageFailing(),
                                        messages));
            }
        }
    }

    void close() {
        commands.values().forEach(run -> run.channel.close());
        claimants.values().forEach(claimant -> claimant.channel.close());
        runners.all().forEach(Runner::disconnect);
    }
}
