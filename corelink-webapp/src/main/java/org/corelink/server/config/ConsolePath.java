package org.corelink.server.config;

import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The path below which the console answers, so that a reverse proxy can serve several programs under one name.
 *
 * @param text for example {@code /corelink}; empty for a console without a path
 */
public record ConsolePath(String text) {
    /** Only characters that no browser and no proxy encodes, and no segment such as {@code ..}. */
    private static final Pattern VALID = Pattern.compile("(/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)*+");

    private static final Pattern LOCATION = Pattern.compile("/(?!/)(%\\p{XDigit}{2}|[\\w./~?&=*+-])++");

    private static final int MAX_LENGTH = 100;

    /** Keeps the method of the request, and is not stored by browsers, because the path may change. */
    public static final int REDIRECT = HttpServletResponse.SC_TEMPORARY_REDIRECT;

    /** A console without a path. After the patterns that check it. */
    public static final ConsolePath NONE = new ConsolePath("");

    public ConsolePath {
        if (text.length() > MAX_LENGTH || !VALID.matcher(text).matches()) {
            throw invalid(text);
        }
    }

    /**
     * Reads {@code /corelink}, also without its first slash or with one at the end.
     *
     * @throws IllegalArgumentException if the text is anything else; the message names what is valid
     */
    public static ConsolePath parse(String text) {
        String path = text.replaceFirst("^/", "").replaceFirst("/$", "");
        try {
            return path.isEmpty() ? NONE : new ConsolePath("/" + path);
        } catch (IllegalArgumentException e) {
            throw invalid(text);
        }
    }

    /**
     * The address to which a console has redirected a client that does not know its path. Empty for every other response, also
     * for a redirection to another host, which must not receive the client's password.
     *
     * @param asked the address of the request
     * @param location the header of the response
     */
    public static Optional<URI> redirection(URI asked, int status, Optional<String> location) {
        return location.filter(
                        text -> status == REDIRECT && LOCATION.matcher(text).matches())
                .map(asked::resolve);
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("'" + text + "' must be a path of letters, digits, hyphens, dots and"
                + " underscores, such as /corelink");
    }

    /** The path as people type it. */
    @Override
    public String toString() {
        return text.isEmpty() ? "/" : text;
    }
}
