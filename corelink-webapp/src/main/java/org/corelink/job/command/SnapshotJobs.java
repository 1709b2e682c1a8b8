package org.corelink.job.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.list.JobEntry;
import org.corelink.job.reservation.NodeNames;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.CommandException;

/** The server's part in moving a snapshot's results to the project. Only the client knows which jobs share a copy, and only it opens one. */
@Impure
public record SnapshotJobs(JobLookup jobs) {
    private record Group(NodeId node, boolean isOver) {}

    /** For {@code lib/snapshot-jobs}: those of the IDs whose jobs have certainly ended. A number alone is a job of this node. */
    public List<String> ended(List<String> words) {
        Map<String, JobId> ids = new LinkedHashMap<>();
        for (String word : JobLookup.split(words)) {
            parse(word).ifPresent(id -> ids.put(word, id));
        }
        Map<JobId, JobRecord> records = jobs.records(ids.values());
        Optional<NodeId> self = jobs.view().self().map(NodeView::id);
        long newest = jobs.tracker().records(Instant.MIN, part -> self.equals(Optional.of(part.node()))).stream()
                .mapToLong(part -> part.record().number())
                .max()
                .orElse(0);
        List<String> ended = new ArrayList<>();
        ids.forEach((word, id) -> {
            JobRecord record = records.get(id);
            if (record == null ? isForgotten(id, newest) : record.isOver()) {
                ended.add(word);
            }
        });
        return ended;
    }

    private Optional<JobId> parse(String word) {
        if (!JobLookup.areIds(List.of(word))) {
            return Optional.empty();
        }
        int slash = word.indexOf('/');
        String number = word.substring(slash + 1);
        if (word.startsWith("slurm/") && jobs.slurm().isPresent()) {
            return Optional.of(JobId.inSlurm(number));
        }
        try {
            NodeView node = slash < 0 ? jobs.self() : NodeNames.find(jobs.view(), word.substring(0, slash));
            boolean mayKnow = node.self() || jobs.caller().mayView();
            return mayKnow ? Optional.of(new JobId(node.id(), Long.parseLong(number))) : Optional.empty();
        } catch (CommandException | NumberFormatException e) {
            // The job may still be running on a node that has left the cluster.
            return Optional.empty();
        }
    }

    /** Only a job that is over loses its record. Another node's record may not have arrived yet. */
    private boolean isForgotten(JobId id, long newest) {
        return id.isInSlurm() ? jobs.slurm().failure().isEmpty() : jobs.isHere(id) && id.number() < newest;
    }

    /** Has the client move the results of those that are the caller's and have a snapshot, and say where the others are. */
    ClientSteps report(List<JobEntry> entries, ClientSteps steps) {
        return report(entries, true, steps);
    }

    ClientSteps report(List<JobEntry> entries, boolean mayUseSsh, ClientSteps steps) {
        Map<Group, List<String>> groups = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .map(status -> status.job().parts().getFirst())
                .filter(this::mayHaveSnapshot)
                .collect(Collectors.groupingBy(
                        part -> new Group(part.node(), part.record().isOver()),
                        LinkedHashMap::new,
                        Collectors.mapping(JobPart::shortId, Collectors.toList())));
        groups.forEach((group, ids) -> steps.snapshots(
                group.node(),
                jobs.view().node(group.node()).filter(node -> node.self() || (mayUseSsh && group.isOver())),
                ids));
        return steps;
    }

    ClientSteps report(Collection<JobId> ids, Map<JobId, JobEntry> entries, ClientSteps steps) {
        return report(
                ids.stream().flatMap(id -> Stream.ofNullable(entries.get(id))).toList(), steps);
    }

    /** The directory of another node's job is unknown here. */
    boolean mayHaveSnapshot(JobPart part) {
        JobRecord job = part.record();
        boolean isDetached = job.labels().starter() == JobLabels.Starter.DETACHED;
        return job.labels().user().equals(jobs.caller().user())
                && (job.command() == null ? isDetached : !job.command().commit().isEmpty());
    }
}
