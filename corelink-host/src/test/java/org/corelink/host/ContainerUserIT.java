package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.host.release.Shell;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A console beside a real Docker, as {@link DockerIT} has it. The programs in its containers seem to use the GPUs. */
@Tag("release")
class ContainerUserIT {
    private static final String BASE = System.getProperty("corelink.docker.base", "");
    private static final List<String> NAMES = List.of("jupyter-anna", "corelink-it-thesis");

    @TempDir
    private Path folder;

    @AfterEach
    void removeContainers() throws Exception {
        if (!BASE.isEmpty()) {
            docker("rm", "--force", NAMES.getFirst(), NAMES.getLast());
        }
    }

    private static String docker(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(arguments));
        return Shell.run(command);
    }

    private static String start(String name, String variable) throws Exception {
        String started = docker(
                "run",
                "--detach",
                "--network",
                "none",
                "--name",
                name,
                "--env",
                variable,
                BASE,
                "setpriv",
                "--reuid=1000",
                "sleep",
                "600");
        assertThat(started).endsWith("\n0");
        return docker("inspect", "--format", "{{.State.Pid}}", name)
                .lines()
                .findFirst()
                .orElseThrow();
    }

    /** The programs take id 1000 by themselves, as in many images. The host can have an account with this id. */
    @Test
    void programsInContainersBelongToNoAccountWithTheSameId() throws Exception {
        assumeTrue(!BASE.isEmpty(), "no base image is named");
        String notebook = start(NAMES.getFirst(), "JUPYTERHUB_USER=corelink-it-anna");
        String other = start(NAMES.getLast(), "LANG=C");
        try (GpuHost host = new GpuHost(folder, 2)) {
            Path machine = folder.resolve("machine");
            Files.writeString(
                    machine,
                    Files.readString(machine)
                            .replace("0.processes 0\n", "0.processes 1\n0.process.0 " + notebook + " C 8000000000\n")
                            .replace("1.processes 0\n", "1.processes 1\n1.process.0 " + other + " C 8000000000\n"));
            List<String> table = host.in(AssembledImage.command(
                    "--nodes",
                    "--port",
                    "8443",
                    "--columns",
                    "gpu,user",
                    "--data",
                    folder.resolve("data").toString()));
            eventually(() -> assertThat(Shell.run(table))
                    .containsPattern("0 +jupyterhub:corelink-it-anna\\b")
                    .containsPattern("1 +container:corelink-it-thesis\\b"));
        }
    }
}
