package org.corelink.job.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.job.cluster.GridOrigin;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.reservation.NodeNames;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/** Refuses a sweep of {@code run --param} as a whole, before it has a job. Slurm has its own limits. */
@Impure
record SweepChecks(QueueServer queue, Admission admission, SlurmListing slurm) {
    List<QueueProtocol.Request> requests() {
        return List.of(
                QueueProtocol.Request.of("room", RunQuestion.FIELDS + " jobs node", this::checkRoom),
                QueueProtocol.Request.of("admit", RunQuestion.FIELDS + " jobs sweep", this::admit));
    }

    /** For the node where the sweep is submitted. */
    private void checkRoom(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        if (!slurm.isEngine()) {
            Admission.awaitStart(queue.messages::hasReadGpus);
            requireRoom(nodes(message, client), message.number("jobs"), RunQuestion.user(client));
        }
        List<String> lines = new ArrayList<>();
        queue.messages
                .view()
                .get()
                .self()
                .ifPresent(self -> lines.add(
                        "sweep " + GridOrigin.newId(self.id(), UUID.randomUUID().getLeastSignificantBits())));
        lines.add(slurm.isEngine() ? "slurm" : "ok");
        connection.send(String.join("\n", lines));
    }

    /** For each node that has a part of it. The only node of a sweep gets all of {@code --max-running}. */
    private void admit(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        if (slurm.isEngine()) {
            connection.send("slurm");
            return;
        }
        Admission.awaitStart(queue.messages::isReady);
        RunQuestion question = RunQuestion.of(message);
        RunRequest job = question.toRequest(client, null);
        NodeView self = queue.messages.self();
        admission.check(question, job, new GpuSearch(question.query(), job.user(), queue.messages.view()), false);
        requireRoom(List.of(self), message.number("jobs"), job.user());
        String limit = message.text("max-running");
        if (!limit.isEmpty() && LimitShares.isUndivided(limit)) {
            Map<String, Integer> shares = Map.of(self.id().value(), LimitShares.parseCount(limit));
            connection.send(
                    QueueProtocol.line("max-running " + new LimitShares(message.text("sweep"), shares).format()));
        }
        connection.send("ok");
    }

    private void requireRoom(List<NodeView> nodes, long jobs, String user) throws CommandException {
        long room = nodes.stream().mapToLong(node -> room(node, user)).sum();
        if (!nodes.isEmpty() && jobs > room) {
            boolean couldFit = jobs <= (long) nodes.size() * NodeQueue.MAX_JOBS;
            throw new CommandException(
                    couldFit ? CommandException.NONE_FREE : CommandException.USAGE,
                    "This sweep has " + Quantity.count(jobs) + " jobs, but there is only room for "
                            + Quantity.count(room) + ". A node's queue holds " + Quantity.count(NodeQueue.MAX_JOBS)
                            + ". Nothing was submitted. Use fewer values.");
        }
    }

    /** Empty if the choice of a node will say why there is no node. */
    private List<NodeView> nodes(QueueMessage message, RunningProcess client)
            throws CommandException, IOException, InterruptedException {
        if (!message.has("node")) {
            return List.of(queue.messages.self());
        }
        RunQuestion question = RunQuestion.of(message);
        if (!admission.mayView(question.toRequest(client, null))) {
            return List.of();
        }
        if (!NodeChoice.isChoice(message.text("node"))) {
            return List.of(NodeNames.find(queue.messages.view().get(), message.text("node")));
        }
        GpuSearch search = new GpuSearch(question.query(), RunQuestion.user(client), queue.messages.view());
        NodeChoice choice =
                NodeChoice.of(message.text("node"), queue.messages.view().get());
        return queue.messages.view().get().nodes().stream()
                .filter(choice::includes)
                .filter(node -> Placement.isTrusted(node) && search.possible(node) >= question.count())
                .toList();
    }

    private long room(NodeView node, String user) {
        return node.self()
                ? NodeQueue.room(queue.snapshot().line().get(), user)
                : NodeQueue.room(NodeLoad.waiting(node), 0);
    }
}
