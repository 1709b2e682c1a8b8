package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.testing.Sandbox;

/**
 * An account that exists for one test: a real Linux account from {@link #create}, which needs root, or one of the {@link MadeUpAccounts}.
 *
 * @param name user name
 * @param password its password
 */
public record TestAccount(String name, String password) implements AutoCloseable {
    /** Processes of other test runs on this host have other user ids, even if those have accounts of their own. */
    private static final long FIRST_ID = 10_000 + Sandbox.id() % 40_000;

    /** An exit code of userdel. */
    private static final int NO_SUCH_USER = 6;

    /**
     * Makes an account with a home nowhere and a shell.
     *
     * @param purpose its name less the id of this process, by which test runs at the same time do not meet
     */
    public static TestAccount create(String purpose) throws IOException {
        Sandbox.require();
        removeLeftovers(purpose);
        String name = purpose + "-" + Sandbox.id();
        new TestAccount(name, "").removeIfThere();
        Shell.run(
                "useradd",
                "--no-create-home",
                "--shell",
                "/bin/sh",
                "--key",
                "UID_MIN=" + FIRST_ID,
                "--key",
                "UID_MAX=60000",
                name);
        return new TestAccount(name, "").withPassword("Pw-" + Long.toHexString(System.nanoTime()));
    }

    /** The same account after its password was changed. */
    public TestAccount withPassword(String next) throws IOException {
        Shell.runWithInput(name + ":" + next, "chpasswd");
        return new TestAccount(name, next);
    }

    /** Starts a program of this account, and returns once it runs. */
    public Process start(String... program) throws IOException {
        List<String> command = new ArrayList<>(List.of("setpriv", "--reuid", name, "--regid", name, "--clear-groups"));
        command.addAll(List.of(program));
        Process process = new ProcessBuilder(command).start();
        Path folder = Path.of("/proc", Long.toString(process.pid()));
        while (process.isAlive() && !Files.getOwner(folder).getName().equals(name)) {
            Thread.onSpinWait();
        }
        return process;
    }

    /** Locks the account: no password is right any more. */
    public void lock() throws IOException {
        Shell.run("usermod", "--lock", name);
    }

    /** Lets the account expire in the past: PAM's account step must refuse it, though the password is right. */
    public void expire() throws IOException {
        Shell.run("chage", "--expiredate", "1970-01-02", name);
    }

    /** Removes what runs left that ended without removing it. */
    private static void removeLeftovers(String purpose) throws IOException {
        Matcher left =
                Pattern.compile("(?m)^" + Pattern.quote(purpose) + "-(\\d+):").matcher(Shell.run("getent", "passwd"));
        while (left.find()) {
            if (ProcessHandle.of(Long.parseLong(left.group(1))).isEmpty()) {
                new TestAccount(purpose + "-" + left.group(1), "").removeIfThere();
            }
        }
    }

    private void removeIfThere() throws IOException {
        var _ = Shell.exitOf(new ProcessBuilder("userdel", name).start());
    }

    /** Does nothing if the test has removed it. */
    @Override
    public void close() throws IOException {
        if (MadeUpAccounts.remove(name)) {
            return;
        }
        // A process that has just been killed may still be there.
        eventually(() -> assertThat(Shell.exitOf(new ProcessBuilder("userdel", name).start()))
                .as("exit code of userdel " + name)
                .isIn(0, NO_SUCH_USER));
    }
}
