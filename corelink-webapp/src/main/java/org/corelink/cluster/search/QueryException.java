package org.corelink.cluster.search;

/** A syntax error in a query. */
final class QueryException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int place;
    private final String reason;

    /** The message states the error and the correct form; the position is appended. */
    QueryException(int place, String message) {
        super(message + " (at character " + (place + 1) + ")");
        this.place = place;
        reason = message;
    }

    /** The same error at another character. */
    QueryException at(int other) {
        return new QueryException(other, reason);
    }

    /** Index of the wrong character. */
    int place() {
        return place;
    }
}
