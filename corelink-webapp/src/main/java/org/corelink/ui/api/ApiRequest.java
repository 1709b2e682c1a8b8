package org.corelink.ui.api;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request of a program.
 *
 * @param method of HTTP
 * @param path decoded, from the root
 * @param parameters of the query, decoded
 * @param accept the header of that name; null if there is none
 * @param ifNoneMatch the header of that name; null if there is none
 * @param user the account; null for a token
 * @param hasPassword whether the user's password came with the request
 * @param address of the client, numeric
 */
public record ApiRequest(
        String method,
        String path,
        Map<String, List<String>> parameters,
        @Nullable String accept,
        @Nullable String ifNoneMatch,
        @Nullable String user,
        boolean hasPassword,
        String address) {
    /** A request with a token. */
    public ApiRequest(
            String method,
            String path,
            Map<String, List<String>> parameters,
            @Nullable String accept,
            @Nullable String ifNoneMatch) {
        this(method, path, parameters, accept, ifNoneMatch, null, false, "");
    }

    /** The value of a parameter that is given once. */
    Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name)).map(List::getFirst);
    }

    /** Whether the client has this answer already (RFC 9110, 13.1.2: tags are compared weakly). */
    boolean hasAlready(String tag) {
        if (ifNoneMatch == null) {
            return false;
        }
        String bare = bare(tag);
        for (String one : ifNoneMatch.split(",", -1)) {
            String given = one.strip();
            if (given.equals("*") || bare(given).equals(bare)) {
                return true;
            }
        }
        return false;
    }

    private static String bare(String tag) {
        return tag.startsWith("W/") ? tag.substring(2) : tag;
    }

    /** The header {@code Accept} (RFC 9110, 12.5.1). */
    static final class Accept {
        private static final String EVERYTHING = "*/*";

        private Accept() {}

        /**
         * The type that the client likes best of those that are there, the first if it does not care; empty if it wants
         * none of them.
         *
         * @param header null if it was not sent: everything is welcome then
         */
        static Optional<String> best(@Nullable String header, List<String> there) {
            String wanted = header == null || header.isBlank() ? EVERYTHING : header;
            return there.stream()
                    .filter(type -> quality(wanted, type) > 0)
                    .max(Comparator.comparingDouble((String type) -> quality(wanted, type))
                            .thenComparingInt(type -> -there.indexOf(type)));
        }

        /** How welcome a type is: that of the most special range that it falls into; 0 = not at all. */
        private static double quality(String header, String type) {
            double quality = 0;
            int special = -1;
            for (String range : header.toLowerCase(Locale.ROOT).split(",", -1)) {
                String[] parts = range.split(";", -1);
                int fits = fits(parts[0].strip(), type);
                if (fits > special) {
                    special = fits;
                    quality = weight(parts);
                }
            }
            return quality;
        }

        private static int fits(String range, String type) {
            if (range.equals(type)) {
                return 2;
            }
            if (range.equals(type.substring(0, type.indexOf('/')) + "/*")) {
                return 1;
            }
            return range.equals(EVERYTHING) ? 0 : -1;
        }

        private static double weight(String[] parts) {
            for (String part : parts) {
                String parameter = part.strip();
                if (parameter.matches("q=[01](\\.[0-9]{0,3})?")) {
                    return Double.parseDouble(parameter.substring(2));
                }
            }
            return 1;
        }
    }
}
