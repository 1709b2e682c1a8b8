package org.corelink.node.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerClientsTest {
    private static final Instant BOOT = Instant.parse("2026-12-22T00:00:00Z");
    private static final int CREATED_SECONDS = 1_000;

    @TempDir
    private Path proc;

    private boolean matches(String name, boolean isAttached, String arguments, int secondsBefore) throws IOException {
        Path client = Files.createDirectory(proc.resolve("7"));
        Files.writeString(client.resolve("comm"), "docker\n");
        Files.writeString(client.resolve("cmdline"), ("docker " + arguments + " ").replace(' ', '\0'));
        Files.writeString(
                client.resolve("stat"),
                "7 (docker) S" + " 1".repeat(18) + " " + (CREATED_SECONDS - secondsBefore) * 100 + " 5 5\n");
        ContainerFacts container =
                new ContainerFacts(JsonObject.read("""
                    {"name":"/%s","image":"work","created":"%s","attached":[false,%b,false],
                     "command":["python","train.py"],"environment":["GPU=1"]}\
                    """.formatted(name, BOOT.plusSeconds(CREATED_SECONDS), isAttached)));
        return !new DockerClients(proc, BOOT).of(container).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "annas, run --name annas work, true",
        "annas, run --name=annas -it --rm --gpus all work python train.py, true",
        "annas, --log-level debug -D container run -ite GPU=1 --name annas -- work, true",
        "annas, run --detach=false -eGPU=0 --env GPU=1 -e HOME --name annas work, true",
        "focused_turing, run -v /data:/data work, true",
        "annas, run --name bens work, false",
        "annas, run work, false",
        "focused_turing, run --name bens work, false",
        "annas, run -itd --name annas work, false",
        "annas, run --detach --name annas work, false",
        "focused_turing, run other work, false",
        "focused_turing, run -w work other, false",
        "annas, run other --name annas work, false",
        "focused_turing, run work bash, false",
        "focused_turing, run -e GPU=2 work, false",
        "focused_turing, exec run work, false",
        "focused_turing, compose run work, false",
        "focused_turing, run - --name, false"
    })
    void commandMustDescribeTheContainer(String name, String arguments, boolean expected) throws IOException {
        assertThat(matches(name, true, arguments, 1)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "focused_turing, true,  run work, 0, true",
        "focused_turing, true,  run work, 9, true",
        "focused_turing, true,  run work, 11, false",
        "focused_turing, true,  run work, -1, false",
        "focused_turing, false, run work, 1, false",
        "annas, true, run --name annas work, 600, true",
        "annas, true, run --name annas work, -1, false"
    })
    void clientStartsFirstAndStaysAttached(
            String name, boolean isAttached, String arguments, int secondsBefore, boolean expected) throws IOException {
        assertThat(matches(name, isAttached, arguments, secondsBefore)).isEqualTo(expected);
    }
}
