package org.corelink.host.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the container so that a failure never leaves the node without one. The previous container is stopped and kept under another name.
 * Unless the new one is confirmed, it comes back when this is closed, also after Ctrl-C or a lost connection.
 */
@Impure
public final class ContainerSwap implements AutoCloseable {
    private static final String NAME = ContainerSpec.NAME;

    private final Docker docker;
    private final Consumer<String> messages;
    private final Thread onSignal = new Thread(this::restore, "container-restore");
    private @Nullable String parkedName;
    private boolean wasRunning;
    private boolean isOver;

    public ContainerSwap(Docker docker, Consumer<String> messages) {
        this.docker = docker;
        this.messages = messages;
        Runtime.getRuntime().addShutdownHook(onSignal);
    }

    /**
     * Starts the new container, and brings the old one back if that fails.
     *
     * @param replaced the container that may make way. Docker refuses if another one has taken the name since
     * @param proxies variables as {@code NAME=value}, in place of this process's proxy variables; empty to use those
     */
    public synchronized void start(ContainerSpec spec, Optional<ContainerState> replaced, List<String> proxies)
            throws DockerException, IOException, InterruptedException {
        if (isOver) {
            throw new InterruptedException();
        }
        if (replaced.isPresent()
                && docker.state().map(ContainerState::identity).equals(replaced.map(ContainerState::identity))) {
            String name = "%s-previous-%.12s"
                    .formatted(NAME, replaced.get().identity().id());
            docker.container("rename", NAME, name);
            parkedName = name;
            wasRunning = replaced.get().running();
            docker.container("stop", name);
        }
        if (proxies.isEmpty()) {
            docker.create(spec.runArguments());
            return;
        }
        // Other users could read a proxy's password in the arguments.
        Path file = Files.createTempFile("corelink-proxies", "", PrivateFile.OWNER_ONLY);
        try {
            PrivateFile.replace(file, String.join("\n", proxies).getBytes(StandardCharsets.UTF_8));
            docker.create(spec.runArguments(List.of("--env-file", file.toString())));
        } finally {
            Files.delete(file);
        }
    }

    /** Removes the previous container. */
    public synchronized void confirm() throws InterruptedException {
        if (isOver) {
            throw new InterruptedException();
        }
        isOver = true;
        try {
            if (parkedName != null) {
                docker.container("rm", "--force", parkedName);
            }
        } catch (DockerException e) {
            messages.accept("The previous container is stopped, but wasn't removed. " + e.getMessage());
        }
    }

    private synchronized void restore() {
        boolean isNeeded = !isOver;
        isOver = true;
        if (!isNeeded || parkedName == null) {
            return;
        }
        String byHand = " To bring it back, run: docker rm --force %1$s; docker rename %2$s %1$s && docker start %1$s"
                .formatted(NAME, parkedName);
        try {
            if (docker.state().isPresent()) {
                docker.container("rm", "--force", NAME);
            }
            docker.container("rename", parkedName, NAME);
            byHand = " To start it, run: docker start " + NAME;
            if (wasRunning) {
                // After Ctrl-C, Docker may still be stopping it, and would ignore a plain start.
                docker.stop();
                docker.container("start", NAME);
            }
            messages.accept(
                    "The previous container is back, with its build and settings." + (wasRunning ? "" : byHand));
        } catch (DockerException e) {
            messages.accept(String.valueOf(e.getMessage()));
            messages.accept("The previous container isn't running." + byHand);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            messages.accept("The previous container isn't running." + byHand);
        }
    }

    @Override
    public void close() {
        restore();
        InterruptOnSignal.forget(onSignal);
    }
}
