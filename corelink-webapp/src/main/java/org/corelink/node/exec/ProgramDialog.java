package org.corelink.node.exec;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.commons.exec.CommandLine;
import org.apache.commons.exec.launcher.CommandLauncherFactory;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;

/** A running program whose input is written, and whose standard output is read line by line. For one thread at a time. */
@Impure
public final class ProgramDialog implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ProgramDialog.class.getName());
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** No line can have this text. */
    private static final String END = "\n";

    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final Process process;

    /** Starts the program, which must redirect its own standard error. */
    public ProgramDialog(List<String> argv, Map<String, String> variables) throws IOException {
        CommandLine line = new CommandLine(argv.getFirst());
        argv.stream().skip(1).forEach(argument -> line.addArgument(argument, false));
        Map<String, String> environment = ChildProcess.environment(System.getenv());
        environment.putAll(variables);
        process = CommandLauncherFactory.createVMLauncher().exec(line, environment);
        Thread.ofPlatform().daemon().name("corelink-dialog").start(this::readOutput);
    }

    private void readOutput() {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(lines::add);
        } catch (IOException | UncheckedIOException e) {
            lines.add(ErrorText.of(e));
        }
        lines.add(END);
    }

    /** Sends all bytes. If the program has stopped reading, {@link #readLine} has its last words. */
    public void write(InputStream source) throws IOException {
        source.transferTo(process.getOutputStream());
        process.getOutputStream().flush();
    }

    /** Empty once the program has exited, even if its children keep the pipe open. {@code deadline} is a {@link System#nanoTime}. */
    public Optional<String> readLine(long deadline) throws InterruptedException, TimeoutException {
        while (System.nanoTime() - deadline < 0) {
            boolean wasAlive = process.isAlive();
            String line = lines.poll(1, TimeUnit.SECONDS);
            if (line != null || !wasAlive) {
                return Optional.ofNullable(line).filter(text -> !text.equals(END));
            }
        }
        throw new TimeoutException();
    }

    /** Ends the input, and stops the program unless it then exits by itself. */
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            process.waitFor(GRACE);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "The program had already exited.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        stop();
    }

    public void stop() {
        process.toHandle().destroy();
    }
}
