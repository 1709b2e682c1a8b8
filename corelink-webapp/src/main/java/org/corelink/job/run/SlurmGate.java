package org.corelink.job.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.slurm.UnusableGpus;
import org.corelink.node.AllocationWatch;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.slurm.SlurmJobs;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/**
 * Tells a Slurm job which GPUs it has, and whether it can use them. The server changes nothing in Slurm: {@code lib/slurm-gate} acts on the
 * response, as the job's user. If the job's GPUs can't be identified, only a driver update stops it.
 */
@Impure
public record SlurmGate(QueueServer queue, AllocationWatch allocations, SlurmJobs slurm, JobRecorder recorder) {
    /** The driver can take a moment to free the memory of the previous job. */
    private static final int RETRIES = 4;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    QueueProtocol.Request request() {
        return QueueProtocol.Request.of("slurm-gpus", "slurm check", this::serve);
    }

    private void serve(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        String check = message.text("check");
        if (!check.isEmpty()) {
            Admission.awaitStart(queue.messages::hasReadGpus);
        }
        String id = message.text("slurm");
        String user = RunQuestion.user(client);
        // A job that was requeued may have had other GPUs a moment ago.
        if (check.equals("start") || find(id, user).isEmpty()) {
            allocations.renew();
        }
        Optional<Reservation> allocation = find(id, user);
        if (check.equals("leave")) {
            allocation.ifPresent(recorder::onGivenBack);
        }
        List<Integer> indexes = allocation.map(Reservation::gpus).orElse(List.of());
        Optional<String> obstacle = Optional.empty();
        if (check.equals("start")) {
            obstacle = awaitUsable(indexes);
        }
        // A holder must not keep Slurm from draining the node.
        if (check.equals("hold") && !slurm.closure().isClosed()) {
            obstacle = obstacle(indexes);
        }
        connection.send(RunMessages.setUuids(gpus(indexes))
                + "set CUDA_VISIBLE_DEVICES="
                + indexes.stream().map(String::valueOf).collect(Collectors.joining(",")) + "\n"
                + obstacle.map(text -> QueueProtocol.line("later " + text)).orElse("ok"));
    }

    private Optional<Reservation> find(String id, String user) {
        return Stream.concat(allocations.allocations().stream(), slurm.holders().stream())
                .filter(each -> each.isOfSlurm()
                        && each.jobId().equals(id)
                        && each.user().equals(user))
                .findFirst();
    }

    private List<Gpu> gpus(List<Integer> indexes) {
        return queue.messages.self().state().gpus().stream()
                .filter(gpu -> indexes.contains(gpu.index()))
                .toList();
    }

    private Optional<String> obstacle(List<Integer> indexes) {
        return new UnusableGpus(queue.messages.self()).describe(gpus(indexes));
    }

    private Optional<String> awaitUsable(List<Integer> indexes) throws InterruptedException {
        queue.awaitSample();
        for (int retry = 0; retry < RETRIES && obstacle(indexes).isPresent(); retry++) {
            Thread.sleep(PAUSE);
            queue.awaitSample();
        }
        return obstacle(indexes);
    }
}
