package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.corelink.host.machine.FixedFacts;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --fits} and {@code --models} up to the terminal itself. */
class FitsTest {
    @TempDir
    private Path home;

    private final RecordingTerminal terminal = new RecordingTerminal();
    private final FixedConsole console = new FixedConsole().accept("Bearer ");

    @BeforeEach
    void serveOnce() throws Exception {
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
        var store = host().store(home.resolve(".corelink"));
        var names = host().names(new GlobalOptions());
        store.ensure(names);
        store.dataFolder(names);
    }

    private FixedHost host() {
        return new FixedHost(home, false, Optional.empty(), FixedFacts.GOOD, console);
    }

    private ExitCode run(String... arguments) {
        return new CommandLineInterface(terminal, host(), new RecordingStarter(), new RecordingRunner()).run(arguments);
    }

    @Test
    void nodesWithRoomAreListed() {
        console.answer("/api/v1/models/room", 200, """
            {"rooms":[{"node":"a","host":"ws5","gpus":[0,1]},
                      {"node":"b","host":"gpu12","gpus":[3],"from":"2026-12-24T18:00:00Z"}]}\
            """);
        assertThat(run("--fits", "70b-q4", "--context", "32k")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults())
                .contains(
                        "with a context of 32,768 tokens",
                        "ws5 GPU 0, 1  now",
                        "gpu12 GPU 3   from ",
                        ", when a reservation expires");
        assertThat(console.asked).anyMatch(asked -> asked.matches("/api/v1/models/room \\{mib=5[0-9]{4}\\} by .*"));
    }

    @Test
    void modelThatFitsNowhereFails() {
        console.answer("/api/v1/models/room", 200, "{\"rooms\":[]}");
        assertThat(run("--fits", "405b")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("It doesn't fit on any node");
    }

    @Test
    void theServersReasonsAndTheAssumptionsArePrinted() {
        console.answer("/api/v1/models/room", 200, "{\"rooms\":[],\"reasons\":[\"ws1 is offline.\\u001b\"]}");
        assertThat(run("fits", "mixtral", "8x7b")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allResults())
                .startsWith("It doesn't fit on any node")
                .contains("ws1 is offline.?", "OLLAMA_CONTEXT_LENGTH=8192", "--max-model-len 8192")
                .doesNotContain("smaller quantization");
        assertThat(terminal.allResults())
                .contains(
                        "Parameters  46.7 billion (guessed: the name looks like Mixtral 8x7B)",
                        "Bits        16 per parameter (guessed: ",
                        "Context     8,192 tokens, one request (guessed: ",
                        "at 4.9 bits, it needs about 28 GB. That fits nowhere.");
    }

    @Test
    void jsonKeepsItsReleasedFields() {
        console.answer("/api/v1/models/room", 200, "{\"rooms\":[{\"node\":\"a\",\"host\":\"ws5\",\"gpus\":[1]}]}");
        assertThat(run("--fits", "8b", "--json", "--context", "4k")).isEqualTo(ExitCode.DONE);
        JsonObject json = JsonObject.read(terminal.allResults());
        assertThat(json.requiredNumber("neededMiB")).isEqualTo(16_251);
        assertThat(json.requiredNumber("contextTokens")).isEqualTo(4_096);
        assertThat(json.list("rooms", JsonObject.class).getFirst().fields())
                .containsEntry("host", "ws5")
                .containsEntry("gpus", List.of(1L));
        assertThat(json.list("assumptions", JsonObject.class).getFirst().fields())
                .containsEntry("guessed", false);
        assertThat(json.list("alternatives", JsonObject.class)).hasSize(2);
    }

    @Test
    void aPathIsNeverTakenForAName() throws Exception {
        assertThat(run("fits", home + "/llama-8b")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains("doesn't exist");
        assertThat(run("fits", Files.createDirectory(home.resolve("llama-8b")).toString()))
                .isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("contains no model weights");
        assertThat(console.asked).isEmpty();
    }

    @Test
    void otherTextsAreExplainedBeforeTheConsoleIsAsked() {
        assertThat(run("--fits", "llama")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains("such as 70b-q4");
        assertThat(run("--fits", "70b", "--context", "long")).isEqualTo(ExitCode.USAGE);
        assertThat(console.asked).isEmpty();
    }

    @Test
    void jsonOfModelsIsTheConsolesOwn() {
        String json = "{\"models\":[]}";
        console.answer("/api/v1/models", 200, json);
        assertThat(run("--models", "--json")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults()).isEqualTo(json);
    }
}
