package org.corelink.host.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostSurveyTest {
    private static final Requirements WANTED = new Requirements(65_000, 47_900, true, false);

    private final RecordingRunner runner = new RecordingRunner();
    private final HostSurvey survey = new HostSurvey(new HostProbe(Map.of()), runner);

    @Test
    void programsThatAreMissingAreFactsToo() throws Exception {
        HostFacts facts = survey.facts(WANTED, "corelink");
        assertThat(facts.gpus().list().failure()).isEqualTo("nvidia-smi is not installed");
        assertThat(facts.docker().containerGpus()).isNull();
        assertThat(facts.system().id()).isNotEmpty();
        assertThat(facts.freeBytes()).isPositive();
        assertThat(facts.network().httpsOwner()).isNull();
    }

    @Test
    void gpusAreLookedForInARunningContainerThatWasGivenSome() throws Exception {
        runner.answer("docker container inspect", "true gpus\n").fail("docker exec corelink nvidia-smi -L", "no GPUs");
        HostFacts facts = survey.facts(WANTED, "corelink");
        assertThat(facts.docker().containerGpus()).isNotNull();
        assertThat(runner.commandsOf("docker exec")).hasSize(1);
    }

    /** The system is empty if the daemon doesn't respond. */
    @ParameterizedTest
    @CsvSource({
        "snap, Ubuntu Core 22, /var/snap/docker/common/var-lib-docker, true",
        "snap, Ubuntu Core 24, /mnt/docker, true",
        "docker-ce, Ubuntu Core 22, /var/snap/docker/common/var-lib-docker, true",
        "snap, '', '', true",
        "snap, Ubuntu 24.04.1 LTS, /var/lib/docker, false",
        "docker-ce, Ubuntu 24.04.1 LTS, /data/snap/docker, false",
        "docker-ce, '', '', false"
    })
    void snapIsRefused(String client, String system, String root, boolean isRefused, @TempDir Path bin)
            throws Exception {
        Files.createSymbolicLink(bin.resolve("docker"), Files.createFile(bin.resolve(client)));
        runner.fail("docker", "permission denied").answer("docker context inspect", "tcp://localhost");
        if (!system.isEmpty()) {
            runner.answer("docker version", "28.1.1")
                    .answer("docker info --format {{.OperatingSystem}}", system + " " + root);
        }
        HostProbe probe = new HostProbe(Map.of("PATH", bin.resolve("missing") + ":" + bin));
        Finding finding = DockerFindings.of(new HostSurvey(probe, runner).facts(WANTED, "corelink"))
                .getFirst();
        assertThat(finding.text().contains("as a snap")).isEqualTo(isRefused);
        assertThat(finding.severity()).isEqualTo(isRefused || system.isEmpty() ? Severity.FAIL : Severity.OK);
    }

    @Test
    void nothingIsChanged() throws Exception {
        survey.facts(WANTED, "corelink");
        assertThat(runner.commands)
                .allMatch(command -> command.matches(
                        "(?s)nvidia-smi -L|nvidia-ctk (--version|cdi list)|docker (--version|version .*|info"
                                + " .*|(context|container) inspect .*)|ufw status verbose|nft list ruleset"));
    }

    @ParameterizedTest
    @CsvSource({
        "Docker version dev, '', master, '', OK, master",
        "Docker version dev, '', '', runc, OK, Unknown version",
        "Docker version dev, '', '', '', FAIL, daemon",
        "Docker version 19.03.5, v19.03.5, '', runc, FAIL, older than 20.10",
        "Docker version 1.13.1, 1.13.1, '', runc, FAIL, older than 20.10",
        "podman version 4.3.1, '', '', '', FAIL, Podman",
        "docker version 4.3.1, 4.3.1, '', '', FAIL, Podman",
        "Docker version 28.2.2, 5.4.2, 5.4.2, crun, FAIL, Podman"
    })
    void engineIsJudgedByWhateverItReports(
            String client, String version, String info, String runtimes, Severity severity, String text)
            throws Exception {
        runner.answer("docker --version", client)
                .answer("docker context inspect", "tcp://localhost")
                .answer("docker version", version)
                .answer("docker info --format {{.ServerVersion}}", info)
                .answer("docker info --format " + Docker.RUNTIMES, runtimes);
        Finding finding = DockerFindings.of(survey.facts(WANTED, "corelink")).getFirst();
        assertThat(finding.severity()).isEqualTo(severity);
        assertThat(finding.text()).contains(text);
    }
}
