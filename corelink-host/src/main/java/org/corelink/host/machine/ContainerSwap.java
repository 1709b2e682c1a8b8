package org.corelink.host.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.corelink.host.machine.ContainerState.Origin;
import org.corelink.host.machine.Docker.DockerException;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the container so that a failure never leaves the node without one, or with one that has failed. The previous container is stopped and
 * kept under another name. Unless the new one is confirmed, it comes back when this is closed, also after Ctrl-C or a lost connection. After
 * SIGKILL or a power cut, {@link #recover} brings it back.
 *
 * <p>Without a previous container, a new one that is merely slow stays.
 */
@Impure
public final class ContainerSwap implements AutoCloseable {
    private static final String NAME = ContainerSpec.NAME;

    /** Followed by the short ID of the container. */
    private static final String PARKED = NAME + "-previous-";

    /** Docker may still be working on an interrupted command, and a second Ctrl-C also kills the commands that restore. */
    private static final int RESTORE_ATTEMPTS = 3;

    private final Docker docker;
    private final Consumer<String> messages;
    private final Thread onSignal = new Thread(this::restore, "container-restore");
    private @Nullable String previousId;
    private boolean wasRunning;

    /** Whether CoreLink's name was free for the new container. Otherwise, the one that has it must not be removed. */
    private boolean ownsName;

    private boolean isOver;

    public ContainerSwap(Docker docker, Consumer<String> messages) {
        this.docker = docker;
        this.messages = messages;
        Runtime.getRuntime().addShutdownHook(onSignal);
    }

    /** Brings back a container that an earlier command has left under the other name, unless its successor has started. */
    public static void recover(Docker docker, Consumer<String> messages) throws DockerException, InterruptedException {
        List<String> parked = docker.idsAfterPrefix(PARKED);
        if (parked.isEmpty() || !docker.state().map(ContainerSwap::failsToStart).orElse(true)) {
            return;
        }
        messages.accept("An earlier start or restart didn't finish.");
        try (ContainerSwap swap = new ContainerSwap(docker, messages)) {
            swap.resume(parked.getFirst());
        }
    }

    private static boolean failsToStart(ContainerState container) {
        return container.origin() == Origin.START
                && List.of("created", "restarting").contains(container.status());
    }

    private synchronized void resume(String parkedId) {
        previousId = parkedId;
        wasRunning = true;
        ownsName = true;
    }

    /** Stops the container that makes way, and frees its name. Does nothing if another one has taken the name since. */
    public synchronized void park(ContainerState replaced) throws DockerException, InterruptedException {
        requireOpen();
        Optional<ContainerState> present = docker.state();
        if (present.isEmpty() || !present.get().identity().equals(replaced.identity())) {
            return;
        }
        // First, because Docker also finishes a command whose client was killed.
        previousId = "%.12s".formatted(replaced.identity().id());
        wasRunning = present.get().running();
        docker.container("rename", NAME, PARKED + previousId);
        docker.container("stop", PARKED + previousId);
    }

    /**
     * Starts the new container. Docker refuses if another one has the name.
     *
     * @param proxies variables as {@code NAME=value}, in place of this process's proxy variables; empty to use those
     */
    public synchronized void start(ContainerSpec spec, List<String> proxies)
            throws DockerException, IOException, InterruptedException {
        requireOpen();
        ownsName = docker.state().isEmpty();
        try {
            create(spec, proxies);
        } catch (DockerException e) {
            // A simultaneous command was faster.
            ownsName &= !String.valueOf(e.getMessage()).contains("is already in use");
            throw e;
        }
    }

    private void create(ContainerSpec spec, List<String> proxies)
            throws DockerException, IOException, InterruptedException {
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

    /** Removes the previous container, and any that an earlier command has left. */
    public synchronized void confirm() throws InterruptedException {
        requireOpen();
        isOver = true;
        try {
            for (String id : docker.idsAfterPrefix(PARKED)) {
                docker.container("rm", "--force", PARKED + id);
            }
        } catch (DockerException e) {
            messages.accept("The previous container is stopped, but wasn't removed. " + e.getMessage());
        }
    }

    private void requireOpen() throws InterruptedException {
        if (isOver) {
            throw new InterruptedException();
        }
    }

    private synchronized void restore() {
        boolean isNeeded = !isOver && (previousId != null || ownsName);
        isOver = true;
        if (!isNeeded) {
            return;
        }
        try {
            undoWithRetries();
            return;
        } catch (DockerException e) {
            messages.accept(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (previousId != null) {
            messages.accept(
                    "The previous container was kept, but couldn't be started. Once Docker can start it, run: corelink"
                            + " restart");
        }
    }

    private void undoWithRetries() throws DockerException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                undo();
                return;
            } catch (DockerException e) {
                if (e.isLate() || attempt == RESTORE_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Continues from whatever state Docker is in. */
    private void undo() throws DockerException, InterruptedException {
        Optional<ContainerState> present = docker.state();
        String id = previousId;
        if (id == null) {
            if (present.filter(ContainerState::hasFailed).isPresent()) {
                docker.container("rm", "--force", NAME);
            }
            return;
        }
        if (present.filter(found -> found.identity().id().startsWith(id)).isEmpty()) {
            if (present.isPresent() && ownsName) {
                docker.container("rm", "--force", NAME);
            }
            docker.container("rename", PARKED + id, NAME);
        }
        String back = "The previous container is back, with its build and settings.";
        if (!wasRunning) {
            messages.accept(back + " To start it, run: docker start " + NAME);
            return;
        }
        // After Ctrl-C, Docker may still be stopping it, and would ignore a plain start.
        docker.stop();
        docker.container("start", NAME);
        messages.accept(back);
    }

    @Override
    public void close() {
        restore();
        InterruptOnSignal.forget(onSignal);
    }
}
