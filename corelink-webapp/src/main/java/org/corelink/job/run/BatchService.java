package org.corelink.job.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.queue.QueueEvent;
import org.corelink.job.reservation.NodeNames;
import org.corelink.node.NodeMetric;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalConnection;

/** Serves the requests of {@code run --param}. The jobs of a batch share their checks and the journal's writes, and are otherwise ordinary jobs. */
@Impure
record BatchService(SubmitService submissions, QueueServer queue, Admission admission) {
    private static final int MAX_BATCH_JOBS = 100;

    List<QueueProtocol.Request> requests() {
        return List.of(
                QueueProtocol.Request.of("room", RunQuestion.FIELDS + " jobs node", this::checkRoom),
                QueueProtocol.Request.of("submit-batch", "jobs repeated", this::submit));
    }

    /** Refuses a sweep that the queues can't take as a whole. Slurm has its own limits. */
    private void checkRoom(QueueMessage message, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        if (submissions.slurm().slurm().isEngine()) {
            connection.send("slurm");
            return;
        }
        Admission.awaitStart(queue.messages::hasReadGpus);
        String user = RunQuestion.user(client);
        List<NodeView> nodes = nodes(message, client);
        long jobs = message.number("jobs");
        long room = nodes.stream().mapToLong(node -> room(node, user)).sum();
        if (!nodes.isEmpty() && jobs > room) {
            boolean couldFit = jobs <= (long) nodes.size() * NodeQueue.MAX_JOBS;
            throw new CommandException(
                    couldFit ? CommandException.NONE_FREE : CommandException.USAGE,
                    "This sweep has " + Quantity.count(jobs) + " jobs, but there is only room for "
                            + Quantity.count(room) + ". A node's queue holds " + Quantity.count(NodeQueue.MAX_JOBS)
                            + ". Nothing was submitted. Use fewer values.");
        }
        connection.send("ok");
    }

    /** Empty if the first job's submission will say why there is no node. */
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
        if (node.self()) {
            return NodeQueue.room(queue.snapshot().line().get(), user);
        }
        double waiting = Objects.requireNonNullElse(node.state().value(NodeMetric.WAITING), 0.0);
        return Math.max(NodeQueue.MIN_USER_JOBS, NodeQueue.MAX_JOBS - Math.round(waiting));
    }

    /** Names each stored job before it reports why another one isn't. */
    private void submit(QueueMessage header, RunningProcess client, LocalConnection connection)
            throws IOException, InterruptedException, CommandException {
        List<SubmitService.Submission> jobs = read(header.number("jobs"), client, connection);
        SubmitService.Submission first = jobs.getFirst();
        Admission.awaitStart(queue.messages::isReady);
        // These must get their IDs even if the node now refuses the rest.
        Map<Integer, Reply> earlier = header.has("repeated") ? earlierReplies(jobs) : Map.of();
        report(earlier, connection);
        Runners.Choice choice = submissions.admit(first, client, connection);
        AtomicInteger outdated = new AtomicInteger();
        long rank = submissions.rank(first);
        List<Integer> places = IntStream.range(0, jobs.size())
                .filter(place -> !earlier.containsKey(place))
                .boxed()
                .toList();
        List<LongFunction<QueueEvent>> events = new ArrayList<>();
        for (int place : places) {
            QueueEvent.Submit event = submissions.toEvent(jobs.get(place), choice, rank, null);
            events.add(events.isEmpty() ? submissions.counting(event, outdated) : event::withCall);
        }
        Iterator<Reply> answers = queue.thread.callAll(events).iterator();
        Map<Integer, Reply> replies = new TreeMap<>();
        places.forEach(place -> replies.put(place, answers.next()));
        report(replies, connection);
        submissions.sendNotes(first, choice, outdated.get(), true, connection);
        if (!places.isEmpty()) {
            long last = Objects.requireNonNull(replies.get(places.getLast()))
                    .numbers()
                    .getFirst();
            submissions.sendReservationNote(first, last, connection);
        }
        connection.send(SubmitService.acceptance(choice.runner().client.process() == null) + "all");
    }

    /** By each job's place in the batch. */
    private Map<Integer, Reply> earlierReplies(List<SubmitService.Submission> jobs) {
        Map<Integer, Reply> replies = new TreeMap<>();
        for (int place = 0; place < jobs.size(); place++) {
            Optional<Reply> reply = submissions.earlierReply(jobs.get(place));
            if (reply.isPresent()) {
                replies.put(place, reply.get());
            }
        }
        return replies;
    }

    /** Sends the IDs of the stored jobs, and then throws the first refusal. */
    private void report(Map<Integer, Reply> replies, LocalConnection connection) throws IOException, CommandException {
        String lines = replies.entrySet().stream()
                .filter(each -> each.getValue().outcome() == Outcome.DONE)
                .map(each -> line(each.getKey(), each.getValue()))
                .collect(Collectors.joining("\n"));
        if (!lines.isEmpty()) {
            connection.send(lines);
        }
        for (Reply reply : replies.values()) {
            if (reply.outcome() != Outcome.DONE) {
                throw queue.messages.refusal(reply.outcome());
            }
        }
    }

    private String line(int place, Reply reply) {
        return "job " + place + " " + queue.messages.id(reply.numbers().getFirst());
    }

    /** Reads all of them first, or the client would get a reset instead of a refusal. */
    private List<SubmitService.Submission> read(long count, RunningProcess client, LocalConnection connection)
            throws IOException, CommandException {
        if (count < 1 || count > MAX_BATCH_JOBS) {
            throw CommandException.usage("A batch has 1 to " + MAX_BATCH_JOBS + " jobs.");
        }
        List<QueueMessage> messages = new ArrayList<>();
        while (messages.size() < count) {
            messages.add(QueueMessage.read(connection.input()));
        }
        submissions.slurm().refuseNewJob();
        List<SubmitService.Submission> jobs = new ArrayList<>();
        for (QueueMessage message : messages) {
            message.allowOnly(SubmitService.BATCH_FIELDS);
            for (String shared : List.of("gpus", "search", "private", "port", "sweep")) {
                if (!message.text(shared).equals(messages.getFirst().text(shared))) {
                    throw CommandException.usage("The jobs of a batch differ in the field \"" + shared + "\".");
                }
            }
            jobs.add(submissions.read(message, client));
        }
        return jobs;
    }
}
