package org.corelink.auth.access;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.auth.access.TokenFile.LastUse;
import org.corelink.shared.Impure;
import org.corelink.shared.files.StateFile;

/**
 * When each API token was last used, by token ID. It has a file of its own, so that requests never rewrite the file that admins edit.
 * Thread-safe.
 */
@Impure
final class TokenUses {
    private static final int MAX_BYTES = 1 << 20;
    private static final int FIELDS = 3;

    /** Prometheus uses its token every few seconds, which is too often to write. */
    private static final Duration SAVE_INTERVAL = Duration.ofHours(1);

    private final StateFile file;
    private final Map<String, LastUse> uses = new HashMap<>();
    private Map<String, LastUse> saved;

    TokenUses(Path path) {
        file = new StateFile(path, MAX_BYTES, "the last use of API tokens is lost when CoreLink restarts");
        int damaged = 0;
        for (String line : file.read().lines().toList()) {
            damaged += load(line.split(" ", -1)) ? 0 : 1;
        }
        file.reportDamage(damaged);
        saved = Map.copyOf(uses);
    }

    private boolean load(String... fields) {
        if (fields.length != FIELDS) {
            return false;
        }
        try {
            uses.put(fields[0], new LastUse(Instant.parse(fields[1]), fields[2]));
            return true;
        } catch (DateTimeException e) {
            return false;
        }
    }

    synchronized Optional<LastUse> of(String id) {
        return Optional.ofNullable(uses.get(id));
    }

    /** Records a use, and returns whether it's time to {@link #save}. */
    synchronized boolean record(String id, LastUse use) {
        uses.put(id, use);
        LastUse before = saved.get(id);
        return before == null
                || Duration.between(before.time(), use.time()).abs().compareTo(SAVE_INTERVAL) >= 0;
    }

    /** Forgets the tokens that were removed. */
    synchronized void retain(Set<String> ids) {
        uses.keySet().retainAll(ids);
    }

    synchronized void save() {
        if (!uses.equals(saved)) {
            saved = Map.copyOf(uses);
            file.write(uses.entrySet().stream()
                    .map(use -> use.getKey() + " " + use.getValue().time() + " "
                            + use.getValue().address() + "\n")
                    .collect(Collectors.joining()));
        }
    }
}
