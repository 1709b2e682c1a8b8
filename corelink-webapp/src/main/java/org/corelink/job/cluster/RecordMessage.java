package org.corelink.job.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.corelink.gossip.Payload;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecordJson;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/** What nodes send each other about job records: a JSON object in the zlib format, in a direct message. */
sealed interface RecordMessage {
    /** The limit of a message's JSON. */
    int MAX_TEXT_BYTES = 64 * 1_024;

    /** Asks for the changes after a revision, with at most {@code limit} finished jobs. */
    record Request(int log, long after, int limit) implements RecordMessage {}

    /**
     * The records that changed after one revision and up to another.
     *
     * @param omitted the latest end among the finished jobs that were left out because of their number or age; null for none, and in
     *     all but the first batch of a response
     */
    record Batch(int log, long after, long upTo, @Nullable Instant omitted, List<JobRecord> jobs)
            implements RecordMessage {}

    default Payload encode() {
        byte[] json = JsonFields.toText(this::write).getBytes(StandardCharsets.UTF_8);
        try (Deflater deflater = new Deflater()) {
            deflater.setInput(json);
            deflater.finish();
            byte[] packed = new byte[2 * json.length + 64];
            return Payload.of(Arrays.copyOf(packed, deflater.deflate(packed)));
        }
    }

    private void write(JsonFields json) {
        switch (this) {
            case Request request ->
                json.text("type", "job-request")
                        .number("log", request.log)
                        .number("after", request.after)
                        .number("limit", request.limit);
            case Batch batch ->
                json.text("type", "jobs")
                        .number("log", batch.log)
                        .number("after", batch.after)
                        .number("upTo", batch.upTo)
                        .number("omitted", JobRecordJson.millis(batch.omitted))
                        .objects("jobs", batch.jobs, JobRecordJson::writeShared);
        }
    }

    /**
     * Empty for another type of message.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    static Optional<RecordMessage> decode(Payload data) {
        JsonObject json = JsonObject.read(inflate(data));
        return switch (json.requiredText("type")) {
            case "job-request" ->
                Optional.of(new Request((int) json.requiredNumber("log"), json.requiredNumber("after"), (int)
                        json.requiredNumber("limit")));
            case "jobs" ->
                Optional.of(new Batch(
                        (int) json.requiredNumber("log"),
                        json.requiredNumber("after"),
                        json.requiredNumber("upTo"),
                        JobRecordJson.time(json, "omitted"),
                        json.list("jobs", JsonObject.class).stream()
                                .map(JobRecordJson::read)
                                .toList()));
            default -> Optional.empty();
        };
    }

    private static byte[] inflate(Payload data) {
        try (Inflater inflater = new Inflater()) {
            inflater.setInput(data.toByteArray());
            byte[] json = new byte[MAX_TEXT_BYTES];
            return Arrays.copyOf(json, inflater.inflate(json));
        } catch (DataFormatException e) {
            throw new IllegalArgumentException("not in the zlib format", e);
        }
    }
}
