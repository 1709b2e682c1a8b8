package org.corelink.job.local;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.health.DetailJson;
import org.corelink.job.Exit;
import org.corelink.job.JobRecordJson;
import org.corelink.job.JobState;
import org.corelink.node.launcher.Launcher;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * What the server needs to go on with an unfinished job after a restart.
 *
 * @param boot of the host, to which the processes belong
 * @param time when the job was last known to be queued or running
 * @param command the process of {@code corelink run}; null for other jobs
 * @param launchers those that are still running
 * @param exit the result so far, if a launcher has exited
 * @param killed when it, or one of its processes, was last killed through CoreLink
 * @param firstKilled the first signal of a kill of the whole job, which tells its cause; null without such a kill, and before 0.03.4
 * @param wrapper of a detached job, until it has reported the exit
 * @param reported the exit status according to that wrapper
 * @param stored null unless it has a job file
 * @param holder the process that keeps its GPUs from {@code corelink run}
 * @param grant null unless the queue of 0.03.2 or later has started it
 * @param mayBeOver whether it's a Slurm job without processes, about which the controller can't be asked; false before 0.03.4
 */
public record Checkpoint(
        String boot,
        Instant time,
        @Nullable RunningProcess command,
        List<Launcher> launchers,
        @Nullable ProcessContainer container,
        @Nullable Exit exit,
        @Nullable Instant killed,
        @Nullable Instant firstKilled,
        @Nullable RunningProcess wrapper,
        @Nullable Integer reported,
        @Nullable StoredRequest stored,
        @Nullable RunningProcess holder,
        @Nullable Grant grant,
        boolean mayBeOver) {
    /**
     * What the queue has given a job, beyond the GPUs in its record.
     *
     * @param parts its MIG instances
     * @param since the uptime of the request, which tells a repeated one from a new one of the same process
     * @param last the uptime at which {@code --for} ends; null for none
     * @param until the end of {@code --for} or {@code --until}; null for none
     */
    public record Grant(
            List<String> parts,
            Duration since,
            @Nullable Duration last,
            @Nullable Instant until) {
        void write(JsonFields json) {
            json.texts("parts", parts)
                    .number("since", since.toMillis())
                    .number("last", last == null ? null : (Long) last.toMillis())
                    .number("until", JobRecordJson.millis(until));
        }

        static @Nullable Grant read(JsonObject json) {
            return json.fields().isEmpty()
                    ? null
                    : new Grant(
                            json.list("parts", String.class),
                            Duration.ofMillis(json.requiredNumber("since")),
                            json.number("last").map(Duration::ofMillis).orElse(null),
                            JobRecordJson.time(json, "until"));
        }
    }

    /** That of a job that has just been found. */
    static Checkpoint of(String boot, Instant time) {
        return new Checkpoint(boot, time, null, List.of(), null, null, null, null, null, null, null, null, null, false);
    }

    void write(JsonFields json) {
        json.requiredText("boot", boot)
                .number("time", JobRecordJson.millis(time))
                .number("killed", JobRecordJson.millis(killed))
                .number("firstKilled", JobRecordJson.millis(firstKilled))
                .number("reported", reported)
                .flag("mayBeOver", mayBeOver ? Boolean.TRUE : null)
                .objects(
                        "launchers",
                        launchers,
                        (fields, each) -> write(fields, each.process())
                                .text("evidence", EnumWords.of(each.evidence()))
                                .text("kind", EnumWords.of(each.kind())));
        if (command != null) {
            json.object("command", fields -> write(fields, command));
        }
        if (wrapper != null) {
            json.object("wrapper", fields -> write(fields, wrapper));
        }
        if (holder != null) {
            json.object("holder", fields -> write(fields, holder));
        }
        if (grant != null) {
            json.object("grant", grant::write);
        }
        if (stored != null) {
            json.object("stored", stored::write);
        }
        if (container != null) {
            json.text("container", container.id()).text("engine", container.program());
        }
        if (exit != null) {
            DetailJson.writeExit(
                    json.text("state", exit.state().key()).number("uptime", exit.uptimeSeconds()), exit.reason());
        }
    }

    static JsonFields write(JsonFields json, RunningProcess process) {
        return json.number("pid", process.pid()).number("uid", process.uid()).number("start", process.start());
    }

    static Checkpoint read(JsonObject json) {
        JsonObject command = json.object("command");
        JsonObject wrapper = json.object("wrapper");
        JsonObject stored = json.object("stored");
        JsonObject holder = json.object("holder");
        JobState state = json.constant("state", JobState.RUNNING);
        return new Checkpoint(
                json.requiredText("boot"),
                JobRecordJson.requiredTime(json, "time"),
                command.fields().isEmpty() ? null : process(command),
                json.list("launchers", JsonObject.class).stream()
                        .map(each -> Launcher.of(
                                process(each),
                                each.constant("evidence", Launcher.Evidence.PROCESS_TREE),
                                each.constant("kind", Launcher.Kind.PLAIN)))
                        .toList(),
                json.text("container")
                        .map(id -> new ProcessContainer(
                                id, json.text("engine").equals(Optional.of("podman")) ? "podman" : "docker"))
                        .orElse(null),
                state.isOver() ? new Exit(state, DetailJson.readExit(json), json.requiredNumber("uptime")) : null,
                JobRecordJson.time(json, "killed"),
                JobRecordJson.time(json, "firstKilled"),
                wrapper.fields().isEmpty() ? null : process(wrapper),
                json.number("reported").map(Long::intValue).orElse(null),
                stored.fields().isEmpty() ? null : StoredRequest.read(stored),
                holder.fields().isEmpty() ? null : process(holder),
                Grant.read(json.object("grant")),
                json.flag("mayBeOver"));
    }

    static RunningProcess process(JsonObject json) {
        return new RunningProcess(json.requiredNumber("pid"), json.requiredNumber("uid"), json.requiredNumber("start"));
    }
}
