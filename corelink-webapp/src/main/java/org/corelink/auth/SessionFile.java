package org.corelink.auth;

import java.nio.file.Path;
import java.util.List;
import org.corelink.node.linux.HostCounters;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.StateFile;

/**
 * Stores {@link SavedSessions} in a private file. The file contains only hashes of session ids, so it cannot be used to
 * take over a session. A file that other users own or can write is ignored, because its author could sign in as any
 * user.
 */
@Impure
public final class SessionFile {

    /** About 50,000 sessions. The file is read whole, and must fit in the heap. */
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private final StateFile file;

    SessionFile(Path path) {
        file = new StateFile(path, MAX_BYTES, "everyone has to sign in again after a restart");
    }

    /** The sessions that may continue; none if the file is damaged. */
    List<SignedInSession> load() {
        try {
            return file.readOwn()
                    .map(text -> SavedSessions.decode(text).goOn(now()))
                    .orElse(List.of());
        } catch (IllegalArgumentException e) {
            file.setAside(ErrorText.of(e));
            return List.of();
        }
    }

    void save(List<SignedInSession> sessions) {
        file.write(new SavedSessions(now(), sessions).encode());
    }

    private static SavedSessions.Moment now() {
        String boot = HostCounters.OF_HOST.bootId();
        return new SavedSessions.Moment(boot, System.nanoTime(), System.currentTimeMillis());
    }
}
