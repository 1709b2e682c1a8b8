package org.corelink.shared.files;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses one request because it exceeds a limit. The message names the limit and the next step, without a final period. */
public final class LimitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isTemporary;

    private LimitException(String message, boolean isTemporary) {
        super(message);
        this.isTemporary = isTemporary;
    }

    /** The data is too large, so repeating the request won't help. The arguments are those of {@link String#format}. */
    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations aren't a dependency.
    public static LimitException tooLarge(String format, Object... arguments) {
        return new LimitException(String.format(Locale.ROOT, format, arguments), false);
    }

    /** The server has too much other work right now. */
    public static LimitException busy(String cause) {
        return new LimitException(cause + ". Try again in a few seconds", true);
    }

    /** Whether the same request can succeed later. */
    public boolean isTemporary() {
        return isTemporary;
    }

    /** The limit that caused a failure, if any. */
    public static Optional<LimitException> in(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .filter(LimitException.class::isInstance)
                .map(LimitException.class::cast)
                .findFirst();
    }
}
