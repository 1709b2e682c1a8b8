package org.corelink.ui.api;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.corelink.ui.api.ApiResponse.Problem;
import org.corelink.ui.api.ApiResponse.RequestException;

/**
 * A resource.
 *
 * @param methods of HTTP
 * @param path from the root; a segment in braces stands for any text
 * @param parameters of the query
 * @param types media types, the usual one first
 */
public record Route(Set<String> methods, String path, Set<String> parameters, List<String> types, Resource resource) {
    private static final Set<String> READING = Set.of("GET", "HEAD");

    @FunctionalInterface
    public interface Resource {
        ApiResponse answer(Call call);
    }

    /** A resource that can only be read. */
    public static Route of(String path, List<String> types, Resource resource, String... parameters) {
        return new Route(READING, path, Set.of(parameters), types, resource);
    }

    /** The same in JSON. */
    public static Route json(String path, Resource resource, String... parameters) {
        return of(path, List.of(ApiResponse.JSON), resource, parameters);
    }

    /** The same for JSON that only changes with the view of the cluster. */
    public static Route ofView(String path, Function<Snapshot, byte[]> json) {
        return json(path, call -> {
            Snapshot snapshot = call.snapshot();
            return call.answer(json.apply(snapshot), snapshot.viewTag());
        });
    }

    /** What stands for the segment in braces, empty if there is none; nothing if this is another path. */
    Optional<String> match(String called) {
        int brace = path.indexOf('{');
        if (brace < 0) {
            return path.equals(called) ? Optional.of("") : Optional.empty();
        }
        String start = path.substring(0, brace);
        String end = path.substring(path.indexOf('}') + 1);
        int length = called.length() - start.length() - end.length();
        if (length <= 0 || !called.startsWith(start) || !called.endsWith(end)) {
            return Optional.empty();
        }
        String segment = called.substring(brace, brace + length);
        return segment.indexOf('/') < 0 ? Optional.of(segment) : Optional.empty();
    }

    /**
     * A request for a resource.
     *
     * @param type the media type that the client prefers
     * @param segment what stands for the segment in braces; empty if there is none
     * @param snapshots the newest state of the cluster
     */
    public record Call(ApiRequest request, String type, String segment, Supplier<Snapshot> snapshots) {
        public Snapshot snapshot() {
            return snapshots.get();
        }

        public ApiResponse answer(byte[] body) {
            return ApiResponse.of(200, type, body);
        }

        /** An answer that the client can keep while the tag is the same. */
        public ApiResponse answer(byte[] body, String tag) {
            return answer(body).tagged(request, tag);
        }

        public Optional<String> parameter(String name) {
            return request.parameter(name);
        }

        /** A parameter that is a number; {@code usual} without it. */
        public long number(String name, long lowest, long highest, long usual) {
            Optional<String> text = parameter(name);
            long value = text.filter(digits -> digits.matches("[0-9]{1,18}"))
                    .map(Long::parseLong)
                    .orElse(text.isEmpty() ? usual : -1);
            if (value < lowest || value > highest) {
                throw invalid(name + " must be an integer "
                        + (highest == Long.MAX_VALUE ? "of at least " + lowest : "from " + lowest + " to " + highest));
            }
            return value;
        }

        /** A parameter that is {@code true} or {@code false}, which is the default. */
        public boolean flag(String name) {
            return switch (parameter(name).orElse("false").toLowerCase(Locale.ROOT)) {
                case "true" -> true;
                case "false" -> false;
                default -> throw invalid(name + " must be true or false");
            };
        }

        /** Reads parameters by a method that throws an {@link IllegalArgumentException} with the valid form. */
        public static <T> T read(Supplier<T> reader) {
            try {
                return reader.get();
            } catch (IllegalArgumentException e) {
                throw invalid(e.getMessage());
            }
        }

        public static RequestException invalid(String detail) {
            return new RequestException(Problem.INVALID_PARAMETER.answer(detail + "."));
        }
    }
}
