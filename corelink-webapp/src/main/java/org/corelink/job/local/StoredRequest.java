package org.corelink.job.local;

import java.time.Duration;
import java.time.Instant;
import org.corelink.job.JobRecordJson;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.corelink.shared.text.PeriodEnd;
import org.jspecify.annotations.Nullable;

/**
 * What the queue needs to start a job from its file. It's stored with the job's record.
 *
 * @param uid of the user whose runner starts it
 * @param runner the only process that can start it; null if systemd starts its runner
 * @param search for its GPUs, as typed
 * @param end of its reservation at the latest; null for the end of the job
 * @param script the file that its command runs; empty for none
 * @param checksum of that file at the submission
 * @param needs the files that must be there when it starts, which only tells jobs apart
 * @param replaces the number of the job of this node that it reruns; 0 for none
 */
public record StoredRequest(
        long uid,
        @Nullable RunningProcess runner,
        String search,
        @Nullable PeriodEnd end,
        String script,
        String checksum,
        String needs,
        long replaces) {
    /** A sweep has thousands of jobs with the same texts. */
    public StoredRequest {
        search = search.intern();
        script = script.intern();
        checksum = checksum.intern();
        needs = needs.intern();
    }

    void write(JsonFields json) {
        json.number("uid", uid)
                .text("search", search)
                .text("script", script)
                .text("checksum", checksum)
                .text("needs", needs)
                .number("replaces", replaces == 0 ? null : (Long) replaces);
        if (runner != null) {
            json.object("runner", fields -> Checkpoint.write(fields, runner));
        }
        switch (end) {
            case PeriodEnd.After(Duration length) -> json.number("forSeconds", length.toSeconds());
            case PeriodEnd.At(Instant time) -> json.number("until", JobRecordJson.millis(time));
            case null -> {}
        }
    }

    static StoredRequest read(JsonObject json) {
        JsonObject runner = json.object("runner");
        Instant until = JobRecordJson.time(json, "until");
        return new StoredRequest(
                json.requiredNumber("uid"),
                runner.fields().isEmpty() ? null : Checkpoint.process(runner),
                json.text("search").orElse(""),
                until != null
                        ? new PeriodEnd.At(until)
                        : json.number("forSeconds")
                                .map(Duration::ofSeconds)
                                .map(PeriodEnd.After::new)
                                .orElse(null),
                json.text("script").orElse(""),
                json.text("checksum").orElse(""),
                json.text("needs").orElse(""),
                json.number("replaces").orElse(0L));
    }

    /** What a job's log and details say if its script no longer has the checksum. */
    public static String changed(String script) {
        return script + " was changed between the job's submission and its start. The job got the new version.";
    }
}
