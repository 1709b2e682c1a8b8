package org.corelink.job;

/**
 * Why a job failed, according to its log. Other users and nodes see this, so it has no text from the log except an exception's type.
 *
 * @param exception the type's name without its module; empty unless the kind is {@link Kind#EXCEPTION}
 */
public record FailureCause(Kind kind, String exception) {
    /** The names are part of the API and of job records. */
    public enum Kind {
        GPU_OUT_OF_MEMORY("out of GPU memory"),
        MISSING_MODULE("missing module"),
        NCCL_ERROR("NCCL error"),
        DISK_FULL("disk full"),
        SHARED_MEMORY_FULL("/dev/shm full"),
        PORT_IN_USE("port in use"),
        EXCEPTION("an exception");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    public FailureCause {
        exception =
                kind == Kind.EXCEPTION && exception.matches("[A-Za-z_][A-Za-z0-9_]{0,39}") ? exception.intern() : "";
    }

    /** {@code "out of GPU memory"} or {@code "ValueError"}. */
    public String describe() {
        return exception.isEmpty() ? kind.text : exception;
    }
}
