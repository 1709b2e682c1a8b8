package org.corelink.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** During {@code ./verify --coverage}, saves JaCoCo's data in one file per test class. */
public final class Coverage implements TestExecutionListener {
    private static final String DIRECTORY = System.getProperty("corelink.coverage", "");
    private static volatile Path currentFile = Path.of(DIRECTORY, "unknown.exec");

    /** Options that add a child JVM's coverage to the running test class when that JVM exits. */
    public static List<String> jvmOptions() {
        return DIRECTORY.isEmpty()
                ? List.of()
                : List.of("-javaagent:%s/org.jacoco.agent.jar=includes=org.corelink.*,destfile=%s"
                        .formatted(DIRECTORY, currentFile));
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        fileOf(test).ifPresent(file -> currentFile = file);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        fileOf(test).ifPresent(Coverage::save);
    }

    private static Optional<Path> fileOf(TestIdentifier test) {
        return !DIRECTORY.isEmpty() && test.getSource().orElse(null) instanceof ClassSource source
                ? Optional.of(
                        Path.of(DIRECTORY, source.getJavaClass().getNestHost().getSimpleName() + ".exec"))
                : Optional.empty();
    }

    /** Uses reflection, because other runs don't have the agent. */
    private static void save(Path file) {
        try {
            Object agent = Class.forName("org.jacoco.agent.rt.RT")
                    .getMethod("getAgent")
                    .invoke(null);
            byte[] data = (byte[]) agent.getClass()
                    .getMethod("getExecutionData", boolean.class)
                    .invoke(agent, true);
            Files.write(file, data, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (ReflectiveOperationException | IOException e) {
            throw new IllegalStateException("Can't save the coverage in " + file, e);
        }
    }
}
