package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import org.corelink.host.release.Shell;
import org.corelink.host.release.WebFolder;

/** Serves a JDK on loopback, with the paths and answers of Adoptium's API. */
public final class TemurinServer implements AutoCloseable {
    static final String RELEASE = "jdk-25.0.9+7";
    private static final String ASSETS = "v3/assets/latest/25/hotspot";
    private static final String BINARY = "v3/binary/latest/25/ga/linux/%s/jdk/hotspot/normal/eclipse";
    private static final String ARCHIVE = "OpenJDK25U-jdk.tar.gz";
    private static final int STUB_SIZE = 3 << 20;

    private final Path folder;
    private final WebFolder web;

    private TemurinServer(Path folder) throws IOException {
        this.folder = folder;
        this.web = new WebFolder(folder);
    }

    /** With a JDK of 3 MB whose programs do nothing. */
    static TemurinServer withStub(Path folder) throws Exception {
        Path jdk = Files.createDirectories(folder.resolve(RELEASE));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.9\"\n");
        // The archive stands for that of the modules, too.
        Files.writeString(jdk.resolve("java.base.jmod"), "");
        byte[] noise = new byte[STUB_SIZE];
        new Random(1).nextBytes(noise);
        Files.write(jdk.resolve("noise"), noise);
        Files.createDirectory(jdk.resolve("bin"));
        for (String program : new String[] {"java", "javac"}) {
            Files.writeString(jdk.resolve("bin").resolve(program), "#!/bin/sh\n");
            Files.setPosixFilePermissions(
                    jdk.resolve("bin").resolve(program), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return with(folder, jdk);
    }

    /** With this JDK. A packaged one has links to files elsewhere, some of which may not be installed. */
    public static TemurinServer with(Path folder, Path jdk) throws Exception {
        assertThat(Shell.run(
                        "bash",
                        "-c",
                        "tar -C \"$0\" --dereference --ignore-failed-read --transform \"s:^\\.:" + RELEASE
                                + ":\" -c . 2>/dev/null | gzip -1 >\"$1\"",
                        jdk.toString(),
                        folder.resolve(ARCHIVE).toString()))
                .isEqualTo("\n0");
        TemurinServer server = new TemurinServer(folder);
        server.publish();
        return server;
    }

    private void publish() throws Exception {
        Path archive = folder.resolve(ARCHIVE);
        String checksum = Shell.run("sha256sum", archive.toString()).substring(0, 64);
        Path assets = folder.resolve(ASSETS);
        Files.createDirectories(assets.getParent());
        Files.writeString(assets, """
            [
                {
                    "binary": {
                        "image_type": "jdk",
                        "os": "linux",
                        "package": {
                            "checksum": "%s",
                            "checksum_link": "https://example.org/%s.sha256.txt",
                            "download_count": 7,
                            "link": "https://example.org/%s",
                            "size": %d
                        }
                    },
                    "release_name": "%s",
                    "vendor": "eclipse"
                }
            ]
            """.formatted(checksum, ARCHIVE, ARCHIVE, Files.size(archive), RELEASE));
        web.redirect(BINARY.formatted("x64"), ARCHIVE);
        web.redirect(BINARY.formatted("aarch64"), ARCHIVE);
        web.redirect(BINARY.formatted("aarch64").replace("/jdk/", "/jmods/"), ARCHIVE);
    }

    String address() {
        return web.address();
    }

    int requests() {
        return web.requests();
    }

    boolean isRequestedFor(String architecture) {
        return web.isRequested(BINARY.formatted(architecture));
    }

    /** The archive no longer has its checksum. */
    void damage() throws IOException {
        Files.write(folder.resolve(ARCHIVE), new byte[] {0}, StandardOpenOption.APPEND);
    }

    void cutShort() {
        web.cutShort(ARCHIVE);
    }

    void stall() {
        web.stall(ARCHIVE);
    }

    /** The API answers that there is no such JDK. */
    void withdraw() throws IOException {
        Files.writeString(folder.resolve(ASSETS), "[]");
    }

    @Override
    public void close() {
        web.close();
    }
}
