package org.corelink.host.certificates;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.shared.Impure;

/**
 * The valid certificates of the nodes that have joined this CA, the newest first. An evicted node has none, so no
 * revocation list is needed. Under the lock of the store.
 */
@Impure
final class IssuedCertificates {
    /**
     * Valid certificates per node. More than one, because a response can get lost after a certificate was issued, and
     * because two programs can renew at the same time.
     */
    static final int MAX_PER_NODE = 8;

    private static final String SUFFIX = ".crt";

    /** Marks an evicted node until it joins again. */
    private static final String EVICTED = ".evicted";

    /** Says that no release without those marks has had joined nodes here. So an unknown node has joined after a backup. */
    private static final String ALL_EVICTIONS_MARKED = "all-evictions-marked";

    private static final String ADVICE = "Move it aside, then run 'corelink invite' here so the node can rejoin.";

    private final Path folder;
    private final GuardedFiles files;

    IssuedCertificates(Path folder, GuardedFiles files) {
        this.folder = folder;
        this.files = files;
    }

    /** Makes a certificate the only valid one of a node. */
    void replace(String name, X509Certificate certificate) throws IOException, GeneralSecurityException {
        if (!Files.exists(folder)) {
            files.publish(folder, Map.of(ALL_EVICTIONS_MARKED, ""));
        }
        write(name, List.of(certificate));
        Files.deleteIfExists(evictionMark(name));
    }

    /** Adds a certificate. The one that the node is using is never dropped to make room. */
    void add(String name, X509Certificate certificate, X509Certificate inUse)
            throws StoreException, IOException, GeneralSecurityException {
        write(
                name,
                Stream.concat(Stream.of(certificate, inUse), of(name).stream())
                        .distinct()
                        .limit(MAX_PER_NODE)
                        .toList());
    }

    List<X509Certificate> of(String name) throws StoreException {
        Path file = file(name);
        return Files.exists(file) ? Pem.certificates(file, files.readPublic(file), ADVICE) : List.of();
    }

    /** The names of all nodes, sorted. */
    List<String> names() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(entry -> entry.endsWith(SUFFIX) && !entry.startsWith("."))
                    .map(entry -> entry.substring(0, entry.length() - SUFFIX.length()))
                    .map(entry -> URLDecoder.decode(entry, StandardCharsets.UTF_8))
                    .sorted()
                    .toList();
        }
    }

    void evict(String name) throws IOException {
        files.createFolder(folder);
        files.replace(evictionMark(name), "");
        Files.deleteIfExists(file(name));
    }

    boolean isEvicted(String name) {
        return Files.exists(evictionMark(name));
    }

    private Path evictionMark(String name) {
        return folder.resolve(CertificateStore.fileName(name) + EVICTED);
    }

    private void write(String name, List<X509Certificate> certificates) throws IOException, GeneralSecurityException {
        files.createFolder(folder);
        files.replace(file(name), Pem.ofCertificates(certificates));
    }

    private Path file(String name) {
        return folder.resolve(CertificateStore.fileName(name) + SUFFIX);
    }
}
