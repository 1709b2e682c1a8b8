package org.corelink.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Keeps tests that would change the machine from running anywhere but in the sandbox of {@code ./verify}. */
public final class Sandbox implements BeforeAllCallback, BeforeEachCallback {
    /** The sandbox creates it in its private /run. */
    private static final Path MARKER = Path.of("/run/corelink-test-sandbox");

    @Override
    public void beforeAll(ExtensionContext context) {
        require(context.getRequiredTestClass().getSimpleName());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        require(context.getRequiredTestClass().getSimpleName());
    }

    /** For fixtures that change the machine, in case a test lacks its annotation. */
    public static void require() {
        require("CLASS");
    }

    /** A number that no other running test JVM has. Process IDs repeat between sandboxes. */
    public static long id() {
        String id = System.getenv("CORELINK_SANDBOX_ID");
        return id == null ? ProcessHandle.current().pid() : Long.parseLong(id);
    }

    private static void require(String testClass) {
        if (!isInside()) {
            throw new IllegalStateException("This test needs root or a browser, so it only runs in the test sandbox."
                    + " Run: sudo ./verify " + testClass);
        }
    }

    private static boolean isInside() {
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(MARKER, "unix:uid"));
        } catch (IOException missing) {
            return false;
        }
    }
}
