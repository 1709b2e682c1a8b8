package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import org.corelink.testing.Sandbox;

/** A real Linux account, which the consoles of a test take for an administrator's. Needs root. */
public final class AdministratorAccount implements AutoCloseable {
    public static final String NAME = "corelink-ad-" + Sandbox.id();
    public static final String PASSWORD = "Pw-" + Long.toHexString(System.nanoTime());

    /** Processes of other test runs on this host have other user ids, even if those have accounts of their own. */
    private static final long FIRST_ID = 10_000 + Sandbox.id() % 40_000;

    private AdministratorAccount() {}

    public static AdministratorAccount create() throws IOException {
        Sandbox.require();
        assertThat(exitOf(
                        "useradd",
                        "--no-create-home",
                        "--shell",
                        "/bin/sh",
                        "--key",
                        "UID_MIN=" + FIRST_ID,
                        "--key",
                        "UID_MAX=60000",
                        NAME))
                .isZero();
        Process chpasswd = new ProcessBuilder("chpasswd").start();
        try (var input = chpasswd.outputWriter()) {
            input.write(NAME + ":" + PASSWORD + "\n");
        }
        assertThat(chpasswd.onExit().join().exitValue()).isZero();
        return new AdministratorAccount();
    }

    private static int exitOf(String... command) throws IOException {
        return new ProcessBuilder(command).start().onExit().join().exitValue();
    }

    /** Waits for the end of its processes, which a console leaves a moment later. */
    @Override
    public void close() {
        eventually(() -> assertThat(exitOf("userdel", NAME)).isZero());
    }
}
