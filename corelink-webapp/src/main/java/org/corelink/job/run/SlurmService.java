package org.corelink.job.run;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.local.RunRequest;
import org.corelink.job.local.StoredRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.node.AllocationWatch;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.slurm.SlurmJobs;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/** The server's part in jobs that Slurm runs. It says where they may go, and records them when they start. The client calls Slurm itself. */
@Impure
public record SlurmService(
        SlurmListing slurm,
        AllocationWatch allocations,
        JobRecorder recorder,
        RunMessages messages,
        SlurmGate gate,
        boolean takesTurns) {
    /** The fields that {@code run} and {@code submit} have for Slurm. */
    static final String FIELDS = "node allocation";

    List<QueueProtocol.Request> requests() {
        return List.of(
                gate.request(),
                QueueProtocol.Request.of(
                        "slurm-start",
                        RunQuestion.FIELDS + " slurm file log supervisor rerun-of changed places visible sweep",
                        this::start));
    }

    /** With {@code queue = slurm}, sends the response that makes the client call Slurm. Returns whether it has. */
    boolean handOver(QueueMessage message, RunQuestion question, RunRequest job, LocalConnection connection)
            throws CommandException, InterruptedException, IOException {
        if (!slurm.isEngine()) {
            if (message.has("allocation")) {
                throw new CommandException(
                        CommandException.TOO_MANY,
                        "This command runs in Slurm job " + message.number("allocation")
                                + ", which gives it no GPUs on this node." + " Use srun --gres=gpu:" + question.count()
                                + " in front of it, or submit it from outside that job.");
            }
            return false;
        }
        if (question.end() != null) {
            throw CommandException.usage(
                    "With Slurm, a job keeps its GPUs until it ends, so --for and --until can't be used. To kill it"
                            + " after some time, use --time or SBATCH_TIMELIMIT=8:00:00.");
        }
        if (question.submission().isDetached() && !question.waits()) {
            throw CommandException.usage(
                    "Slurm always queues a detached job, so -d can't be used with --no-wait. Leave out one of them.");
        }
        if (message.has("first") && !question.submission().isDetached()) {
            throw CommandException.usage("With Slurm, --first needs -d. Leave it out, or detach the job.");
        }
        if (message.has("private")) {
            throw CommandException.usage(
                    "Slurm can't pass on open files such as <(command), or a directory that has no path. Use ordinary"
                            + " files.");
        }
        Admission.awaitStart(() -> messages.view()
                .get()
                .self()
                .filter(self -> self.state().hasReadGpus())
                .isPresent());
        GpuSearch search = new GpuSearch(question.query(), job.user(), messages.view());
        SlurmTarget target = new SlurmTarget(
                messages.view().get(),
                slurm,
                question.count(),
                search,
                !question.search().isBlank());
        if (message.has("max-running")) {
            connection.send("say Warning: Slurm doesn't keep to the --max-running of this job's sweep.");
        }
        SlurmTarget.Nodes nodes = target.find(message.text("node"));
        connection.send((takesTurns ? "turns\n" : "")
                + target.describeCandidates(nodes)
                + QueueProtocol.line("slurm " + nodes.required() + " " + nodes.excluded() + " " + job.name()));
        return true;
    }

    /** Clients of earlier releases can't call Slurm. */
    void refuseNewJob() throws CommandException {
        if (slurm.isEngine()) {
            throw new CommandException(
                    CommandException.UNAVAILABLE,
                    "This node hands its jobs to Slurm, which this corelink command is too old for. Use the one that"
                            + " the server was installed with.");
        }
    }

    /**
     * A detached job is about to start. It's a Slurm job of its own, or with {@code places} it has those of the GPUs of the Slurm job in which
     * it was submitted.
     */
    private void start(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws CommandException, IOException {
        RunningProcess supervisor = RunningProcess.find(message.number("supervisor"))
                .filter(found -> found.uid() == client.uid())
                .orElse(client);
        RunRequest asked = RunQuestion.of(message).toRequest(client, supervisor);
        String id = message.text("slurm");
        boolean isOwnJob = !message.has("places");
        allocations.renew();
        Optional<Reservation> allocation = allocations.allocations().stream()
                .filter(each -> each.isOfSlurm() && each.jobId().equals(id))
                .findFirst();
        boolean isPlausible = SlurmRow.ID.matcher(id).matches()
                && allocation.stream().allMatch(each -> each.user().equals(asked.user()));
        if (isOwnJob && !(isPlausible && SlurmJobs.isBatchScript(LinuxProcess.of(supervisor.pid())))) {
            throw new CommandException(
                    CommandException.FAILED, "CoreLink can't confirm that this process belongs to the Slurm job.");
        }
        String note = message.has("changed") ? StoredRequest.changed(message.text("changed")) : "";
        JobCommand command = new JobCommand(
                asked.command().line(),
                asked.command().directory(),
                asked.command().log(),
                message.text("file"),
                note,
                "");
        JobLabels labels = JobLabels.of(
                        JobLabels.Starter.DETACHED, asked.user(), asked.name(), isOwnJob ? id : "", asked.gpus())
                .with(RunQuestion.of(message).options())
                .with(new JobLabels.Stored(
                        message.text("search"), isOwnJob, message.text("rerun-of"), "", message.text("sweep")));
        List<Integer> gpus =
                allocation.filter(_ -> isPlausible).map(Reservation::gpus).orElse(List.of());
        long number = recorder.onStartedInSlurm(
                new RunRequest(client, asked.user(), asked.name(), asked.gpus(), asked.since(), command, supervisor),
                labels,
                isOwnJob ? gpus : pick(gpus, message));
        connection.send((note.isEmpty() ? "" : QueueProtocol.line("say Warning: " + note) + "\n")
                + "set " + RunRequest.VARIABLE + "=" + RunRequest.run(client) + "\n"
                + "run " + (isOwnJob ? JobPart.slurmId(id) : messages.id(number)));
    }

    /** A step can have fewer GPUs than its job. Which ones is then unknown until they're used. */
    private static List<Integer> pick(List<Integer> gpus, QueueMessage message) throws CommandException {
        List<String> places = List.of(message.text("places").split(",", -1));
        return message.number("visible") != gpus.size()
                ? List.of()
                : IntStream.range(0, gpus.size())
                        .filter(place -> places.contains(Integer.toString(place)))
                        .mapToObj(gpus::get)
                        .toList();
    }
}
