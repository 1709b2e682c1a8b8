package org.corelink.job.local;

import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.corelink.shared.JsonObject;
import org.corelink.shared.files.WriteLog;

/** The files of a {@link JobJournal}. A write only returns when it would outlast a power cut. */
interface JournalFiles {
    /** The space that {@code current} keeps: about 500 jobs. */
    int RESERVED_BYTES = 256 * 1_024;

    /** Oldest first. */
    List<LocalDate> days();

    /** Both readers skip and log damaged lines, including those for which {@code reader} throws an {@link IllegalArgumentException}. */
    void read(LocalDate day, Consumer<JsonObject> reader);

    void readCurrent(Consumer<JsonObject> reader);

    void append(LocalDate day, byte[] lines) throws IOException;

    /** Up to {@link #RESERVED_BYTES}, this works on a full disk, unless its file system copies on write. */
    void overwriteCurrent(byte[] lines) throws IOException;

    void delete(LocalDate day) throws IOException;

    /** Runs a write, logs its failure, and returns whether it has succeeded. */
    boolean attempt(WriteLog.Write write);

    /** The call's result; false if the disk hangs. The call then goes on. */
    boolean withTimeout(BooleanSupplier call);
}
