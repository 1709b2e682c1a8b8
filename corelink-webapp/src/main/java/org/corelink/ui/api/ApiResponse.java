package org.corelink.ui.api;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.cluster.history.metric.StoredReadings.StoredFile;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;

/**
 * What a program gets.
 *
 * @param status of HTTP
 * @param headers by name
 * @param body perhaps empty; not copied, and not to be changed
 * @param rest follows the body; null for none
 */
@SuppressWarnings("ArrayRecordComponent") // It is written once, and never compared.
public record ApiResponse(
        int status,
        SequencedMap<String, String> headers,
        byte[] body,
        @Nullable Streamed rest) {
    public static final String JSON = "application/json";

    private static final String NO_STORE = "no-store";

    /** Kept by the client that asked, and asked for again each time, with its tag. */
    private static final String REVALIDATE = "private, no-cache";

    private static final byte[] EMPTY = new byte[0];

    /** A body that is too large to keep in memory. If it throws, the connection is aborted, so that the client sees the failure. */
    @FunctionalInterface
    public interface Streamed {
        /** The memory that a streamed body may hold while the client reads. */
        int MAX_PART_BYTES = 768 << 10;

        void writeTo(OutputStream out) throws IOException;
    }

    ApiResponse(int status, SequencedMap<String, String> headers, byte[] body) {
        this(status, headers, body, null);
    }

    static ApiResponse of(String contentType, StoredFile file) {
        ApiResponse head =
                of(200, contentType, EMPTY).asFile(file.name()).with("Content-Length", Long.toString(file.bytes()));
        return new ApiResponse(head.status, head.headers, EMPTY, out -> StoredReadings.copy(file, out));
    }

    static ApiResponse of(int status, String contentType, byte[] body) {
        SequencedMap<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", contentType);
        headers.put("Cache-Control", NO_STORE);
        return new ApiResponse(status, headers, body);
    }

    public static ApiResponse csv(byte[] lines) {
        return of(200, "text/csv;charset=UTF-8;header=present", lines);
    }

    /** A CSV response that is produced while it is sent. */
    public static ApiResponse csv(Streamed lines) {
        ApiResponse head = csv(EMPTY);
        return new ApiResponse(head.status, head.headers, EMPTY, lines);
    }

    /** The same as a download with that name. */
    public ApiResponse asFile(String name) {
        return with("Content-Disposition", "attachment; filename=\"corelink-" + name + "\"");
    }

    static ApiResponse line(String text) {
        return of(200, "text/plain;charset=UTF-8", (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** The answer to {@code call} for a client that may keep it: nothing if it has it already. */
    ApiResponse tagged(ApiRequest call, String tag) {
        ApiResponse kept = with("Cache-Control", REVALIDATE).with("ETag", tag);
        return call.hasAlready(tag) ? new ApiResponse(304, kept.headersOf304(), EMPTY) : kept;
    }

    private SequencedMap<String, String> headersOf304() {
        SequencedMap<String, String> left = new LinkedHashMap<>(headers);
        left.remove("Content-Type");
        return left;
    }

    public ApiResponse with(String header, String value) {
        SequencedMap<String, String> more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new ApiResponse(status, more, body, rest);
    }

    /** The header, or an empty text. */
    String header(String name) {
        return Map.copyOf(headers).getOrDefault(name, "");
    }

    /** The body as text, for tests and messages. */
    String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** Ends the work on a request. */
    static final class RequestException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient ApiResponse answer;

        RequestException(ApiResponse answer) {
            this.answer = answer;
        }

        ApiResponse answer() {
            return answer;
        }
    }

    /** What is wrong with a call, in the form of RFC 9457. The type is a name that programs can rely on. */
    public enum Problem {
        /** The parameter is none of this resource, or its value is none. */
        INVALID_PARAMETER(400, "Invalid parameter"),
        /** The request has no valid credentials, or its account has no role. */
        NOT_SIGNED_IN(401, "Sign-in required"),
        /** The credentials are valid, and do not allow this. */
        FORBIDDEN(403, "Not allowed"),
        UNKNOWN_RESOURCE(404, "Unknown resource"),
        UNKNOWN_NODE(404, "Unknown node"),
        /** The resource is read only. */
        METHOD_NOT_ALLOWED(405, "Method not allowed"),
        /** None of the formats that the client accepts is there. */
        NOT_ACCEPTABLE(406, "Format not available"),
        /** The request is valid, and was not carried out. */
        NOT_POSSIBLE(409, "Not possible"),
        /** Too many passwords were tried, or are being tried. */
        TOO_MANY_ATTEMPTS(429, "Too many attempts"),
        /** As many streams are open as one node serves. */
        TOO_MANY_STREAMS(503, "Too many streams"),
        NOT_READY(503, "Not ready"),
        INTERNAL_ERROR(500, "Internal error");

        static final String CONTENT_TYPE = "application/problem+json";

        private final int status;
        private final String title;

        Problem(int status, String title) {
            this.status = status;
            this.title = title;
        }

        /** Its name for programs: {@code "urn:corelink:problem:unknown-node"}. */
        public String type() {
            return "urn:corelink:problem:" + EnumWords.of(this);
        }

        /** The answer with the reason; {@code detail} is for a person, with the next step. */
        public ApiResponse answer(String detail) {
            byte[] body = JsonFields.document(json -> json.text("type", type())
                    .text("title", title)
                    .number("status", status)
                    .text("detail", detail));
            return ApiResponse.of(status, CONTENT_TYPE, body);
        }
    }
}
