package org.corelink.server.gossip;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.RegularFile;
import org.corelink.shared.StartException;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.tls.TrustedCa;

/** The CA of this node's certificate, which changes when the node joins a cluster. One thread polls, any thread reads. */
public final class CaWatch {
    private static final System.Logger LOG = System.getLogger(CaWatch.class.getName());
    private static final int MAX_NAME_BYTES = 1_024;

    private final Path certificate;
    private final Path issuer;
    private String fileState;
    private volatile TrustedCa ca;
    private volatile Optional<String> caNode;

    /**
     * Reads the current CA.
     *
     * @throws StartException if its file isn't a certificate
     */
    public CaWatch(ServerConfig config) throws StartException {
        certificate = config.caCertificate();
        issuer = StoredMode.issuerBeside(config.keyring());
        fileState = fileState();
        ca = TrustedCa.of(certificate);
        caNode = readCaNode();
    }

    public TrustedCa ca() {
        return ca;
    }

    /** Name of the node with the CA; empty if this node hasn't joined a cluster. */
    public Optional<String> caNode() {
        return caNode;
    }

    /** Reads the CA again if its file was replaced, and returns whether it's a different one. */
    public boolean poll() {
        String state = fileState();
        if (state.equals(fileState)) {
            return false;
        }
        fileState = state;
        TrustedCa before = ca;
        try {
            ca = TrustedCa.of(certificate);
        } catch (StartException e) {
            LOG.log(System.Logger.Level.WARNING, "Can''t read the new CA certificate: {0}", e.getMessage());
        }
        caNode = readCaNode();
        return !ca.equals(before);
    }

    private String fileState() {
        try {
            BasicFileAttributes file = Files.readAttributes(certificate, BasicFileAttributes.class);
            return file.fileKey() + " " + file.lastModifiedTime().toMillis();
        } catch (IOException e) {
            return FileErrors.reason(e);
        }
    }

    private Optional<String> readCaNode() {
        try {
            String encoded = new String(RegularFile.read(issuer, MAX_NAME_BYTES), StandardCharsets.ISO_8859_1);
            return Optional.of(URLDecoder.decode(encoded.strip(), StandardCharsets.UTF_8));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Can''t read the name of the CA node from {0}: {1}",
                    issuer,
                    e.getMessage());
            return Optional.empty();
        }
    }
}
