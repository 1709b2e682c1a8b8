package org.corelink.server.gossip;

import java.io.IOException;
import java.nio.file.Path;
import org.corelink.gossip.Identity;
import org.corelink.gossip.identity.IdentityFile;

/** The identity of this node, stored in the data folder so that it survives a restart. */
public final class StoredIdentity implements AutoCloseable {
    private static final String FILE = "gossip-identity";

    private final IdentityFile file;
    private final Identity identity;

    private StoredIdentity(IdentityFile file, Identity identity) {
        this.file = file;
        this.identity = identity;
    }

    /**
     * Takes the identity that is kept in {@code data}, or a new one, for a run that starts now.
     *
     * @throws IOException if it cannot be kept, or another console has it; the message says what to do
     */
    public static StoredIdentity in(Path data) throws IOException {
        IdentityFile file = IdentityFile.at(data.resolve(FILE));
        try {
            Identity identity = file.next(System.currentTimeMillis());
            return new StoredIdentity(file, identity);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    public Identity identity() {
        return identity;
    }

    /**
     * The identity with which this node joins again after its host has slept.
     *
     * @throws IOException if it cannot be stored; the message says what to do
     */
    public Identity next() throws IOException {
        return file.next(System.currentTimeMillis());
    }

    /** Leaves it to the next run. */
    @Override
    public void close() throws IOException {
        file.close();
    }
}
