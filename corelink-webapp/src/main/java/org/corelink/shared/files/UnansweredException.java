package org.corelink.shared.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** A disk or file server does not answer. */
public final class UnansweredException extends IOException {
    private static final long serialVersionUID = 1L;

    UnansweredException(Path path) {
        super(path + " is not responding. Check the disk or file server");
    }

    /** The one that has caused a failure. */
    public static Optional<UnansweredException> in(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .filter(UnansweredException.class::isInstance)
                .map(UnansweredException.class::cast)
                .findFirst();
    }
}
