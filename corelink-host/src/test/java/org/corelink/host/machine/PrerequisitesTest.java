package org.corelink.host.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.machine.FixedFacts.failed;
import static org.corelink.host.machine.FixedFacts.hanging;
import static org.corelink.host.machine.FixedFacts.missing;
import static org.corelink.host.machine.FixedFacts.ok;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.host.machine.Finding.Severity;
import org.corelink.host.machine.HostFacts.DockerFacts;
import org.corelink.host.machine.HostFacts.DockerFacts.SocketAccess;
import org.corelink.host.machine.HostFacts.GpuFacts;
import org.corelink.host.machine.HostFacts.NetworkFacts;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.node.clock.ClockReading;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrerequisitesTest {
    private static final Requirements WANTED = new Requirements(443, 47_100, true, false);
    private static final Requirements WITHOUT_GPUS = new Requirements(443, 47_100, false, false);
    private static final Requirements ANY_SYSTEM = new Requirements(443, 47_100, true, true);

    @Test
    void goodNodeIsWellInEveryLine() {
        List<Finding> findings = Prerequisites.forContainer(FixedFacts.GOOD, WANTED);
        assertThat(findings).allMatch(finding -> finding.severity() == Severity.OK);
        assertThat(findings)
                .extracting(Finding::subject)
                .containsExactly(
                        "System",
                        "Docker",
                        "NVIDIA driver",
                        "GPU toolkit",
                        "GPUs in Docker",
                        "Port TCP 443",
                        "Port UDP 47101",
                        "Multicast",
                        "Firewall",
                        "Disk",
                        "Clock");
        assertThat(findings).extracting(Finding::text).contains("2 x NVIDIA H100");
    }

    @ParameterizedTest
    @CsvSource({
        "ubuntu, 18.04, false",
        "ubuntu, 20.04, true",
        "ubuntu, 22.04, true",
        "ubuntu, 25.10, true",
        "ubuntu, 26.04, true",
        "ubuntu, 26.10, false",
        "ubuntu, x, false",
        "linuxmint, 22.04, false",
        "debian, 12, false"
    })
    void systemGoesByIdAndVersion(String id, String version, boolean fine) {
        HostFacts facts = FixedFacts.with(new OperatingSystem(id, version, id, List.of()));
        assertThat(Prerequisites.isBlocked(Prerequisites.forContainer(facts, WANTED)))
                .isEqualTo(!fine);
        assertThat(Prerequisites.isBlocked(Prerequisites.forContainer(facts, ANY_SYSTEM)))
                .isFalse();
    }

    @Test
    void osReleaseIsReadWithAndWithoutQuotes() {
        String text =
                "PRETTY_NAME=\"Ubuntu 24.04 LTS\"\nNAME=\"Ubuntu\"\nVERSION_ID='24.04'\nID=ubuntu\nID_LIKE=debian\n";
        assertThat(OperatingSystem.parse(text, ""))
                .isEqualTo(new OperatingSystem("ubuntu", "24.04", "Ubuntu 24.04 LTS", List.of()));
        assertThat(OperatingSystem.parse("", "").name()).isEqualTo("an unknown system");
    }

    @Test
    void accountsOfADirectoryAreSentToTheHost() {
        String text = "# passwd: ldap\npasswd:         files systemd sss # winbind\ngroup: files ldap\n";
        OperatingSystem system = OperatingSystem.parse("", text);
        assertThat(system.directories()).containsExactly("sss");
        assertThat(of("Accounts", FixedFacts.with(system)).advice()).contains("corelink serve");
    }

    @Test
    void missingDockerIsInstalled() {
        Finding finding = of("Docker", FixedFacts.WITHOUT_DOCKER);
        assertThat(finding.severity()).isEqualTo(Severity.FAIL);
        assertThat(finding.fix())
                .containsExactly(
                        List.of("env NEEDRESTART_SUSPEND=1 apt-get install -y --no-remove docker.io".split(" ", -1)));
    }

    /** The words of some clients: a template's own error, none, and Docker's of three versions. */
    private static Stream<ProgramResult> refusals() {
        String template = "template: :1:9: executing \"\" at <.Server.Version>: nil pointer evaluating *types.Version";
        return Stream.of(
                failed("docker", template),
                new ProgramResult.Ended(Command.of("docker"), 0, "\n", "Is the docker daemon running?"),
                failed("docker", "permission denied while trying to connect to the docker API"),
                failed("docker", "failed to connect to the docker API at unix:///var/run/docker.sock"));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void socketTellsWhyDockerDoesNotAnswerWhateverItsClientSays(ProgramResult refusal) {
        Finding forbidden = of("Docker", FixedFacts.with(FixedFacts.docker(refusal, SocketAccess.FORBIDDEN)));
        assertThat(forbidden.text()).isEqualTo("anna doesn't have permission to use Docker.");
        assertThat(forbidden.fix()).containsExactly(List.of("usermod", "-aG", "docker", "anna"));
        Finding closed = of("Docker", FixedFacts.with(FixedFacts.docker(refusal, SocketAccess.CLOSED)));
        assertThat(closed.fix()).containsExactly(List.of("systemctl", "start", "docker"));
        Finding silent = of("Docker", FixedFacts.with(FixedFacts.docker(refusal, SocketAccess.OPEN)));
        assertThat(silent.text()).isEqualTo("The Docker daemon isn't responding.");
        assertThat(silent.fix()).isEmpty();
    }

    @Test
    void dockerThatDoesNotAnswerInTimeIsNotRestartedOnABusyHost() {
        HostFacts hanging = FixedFacts.with(FixedFacts.docker(hanging("docker"), SocketAccess.OPEN));
        assertThat(of("Docker", hanging).advice()).contains("busy").doesNotContain("restart");
    }

    @ParameterizedTest
    @ValueSource(strings = {"master", "dev", "library-import", "24.0.5+dfsg1-1", "v25.0.3", "0.0.0-20240101"})
    void dockerOfADistributionIsAccepted(String version) {
        DockerFacts built = new DockerFacts(
                ok("docker", version + "\n"),
                FixedFacts.DOCKER.runtimes(),
                FixedFacts.DOCKER.cdiFolders(),
                FixedFacts.DOCKER.client(),
                SocketAccess.OPEN,
                false,
                null);
        assertThat(of("Docker", FixedFacts.with(built)).severity()).isEqualTo(Severity.OK);
    }

    @Test
    void programThatDoesNotAnswerInTimeIsNotMissing() {
        NetworkFacts busy = new NetworkFacts(
                "a process of user 0",
                "a process of user 0",
                PortAnswer.SLOW,
                false,
                hanging("ufw"),
                missing("nft"),
                FixedFacts.LAN.lans(),
                false);
        for (String subject : List.of("Port TCP 443", "Port UDP 47101", "Firewall")) {
            assertThat(of(subject, FixedFacts.with(busy)).severity())
                    .as(subject)
                    .isEqualTo(Severity.WARN);
        }
        assertThat(of("Port TCP 443", FixedFacts.with(busy)).advice()).doesNotContain("Stop");
        DockerFacts late = new DockerFacts(
                FixedFacts.DOCKER.version(),
                hanging("docker"),
                hanging("docker"),
                FixedFacts.DOCKER.client(),
                SocketAccess.OPEN,
                false,
                hanging("docker"));
        assertThat(of("GPUs in Docker", FixedFacts.with(late)).text()).contains("timed out after");
        assertThat(of("Container", FixedFacts.with(late)).text()).doesNotContain("lost");
        assertThat(of("NVIDIA driver", gpus(hanging("nvidia-smi"))).severity()).isEqualTo(Severity.WARN);
    }

    @Test
    void hostWithIpv6OnlyIsExplained() {
        NetworkFacts modern =
                new NetworkFacts(null, null, PortAnswer.CLOSED, false, missing("ufw"), missing("nft"), Map.of(), true);
        assertThat(of("Multicast", FixedFacts.with(modern)).text()).contains("only has IPv6");
    }

    @Test
    void podmanIsNotTakenForDocker() {
        ProgramResult podman = ok("docker", "podman version 4.3.1");
        assertThat(of("Docker", FixedFacts.with(FixedFacts.docker(podman, SocketAccess.CLOSED)))
                        .text())
                .contains("Podman");
    }

    @ParameterizedTest
    @CsvSource({"19.03.8, FAIL", "20.10.24+dfsg1, OK", "28.2.2, OK", "unknown, OK"})
    void dockerGoesByItsVersion(String version, Severity severity) {
        assertThat(of("Docker", docker(ok("docker", version), "runc nvidia")).severity())
                .isEqualTo(severity);
    }

    @Test
    void driverThatIsMissingHangingOrWithoutGpusIsSaid() {
        assertThat(of("NVIDIA driver", gpus(missing("nvidia-smi"))).advice()).contains("--no-gpu");
        assertThat(of("NVIDIA driver", gpus(hanging("nvidia-smi"))).text()).contains("timed out after 30 s");
        assertThat(of("NVIDIA driver", gpus(ok("nvidia-smi", "No devices found.")))
                        .severity())
                .isEqualTo(Severity.FAIL);
        assertThat(of("NVIDIA driver", gpus(failed("nvidia-smi", "Driver/library version mismatch")))
                        .text())
                .contains("mismatch");
    }

    @Test
    void missingToolkitIsSaid() {
        GpuFacts gpus =
                new GpuFacts(FixedFacts.TWO_GPUS.list(), missing("nvidia-ctk"), missing("nvidia-ctk"), List.of());
        assertThat(of("GPU toolkit", FixedFacts.with(gpus)).text()).contains("nvidia-ctk isn't installed");
    }

    @Test
    void gpusOfAnotherVendorNeedNoPackage() {
        GpuFacts gpus = new GpuFacts(
                missing("nvidia-smi"), missing("nvidia-ctk"), missing("nvidia-ctk"), List.of("AMD Instinct MI300X"));
        assertThat(GpuFindings.of(FixedFacts.with(gpus)))
                .singleElement()
                .satisfies(finding -> assertThat(finding.severity()).isEqualTo(Severity.OK))
                .satisfies(finding -> assertThat(finding.text()).startsWith("AMD Instinct MI300X"));
    }

    @Test
    void dockerWithoutTheRuntimeIsAWarningUnlessItKnowsCdi() {
        ProgramResult version = ok("docker", "28.2.2");
        Finding finding = of("GPUs in Docker", docker(version, "runc"));
        assertThat(finding.severity()).isEqualTo(Severity.WARN);
        assertThat(finding.advice()).contains("nvidia-ctk runtime configure --runtime=docker");
        GpuFacts described = new GpuFacts(
                FixedFacts.TWO_GPUS.list(),
                FixedFacts.TWO_GPUS.toolkit(),
                ok("nvidia-ctk", "nvidia.com/gpu=all\n"),
                List.of());
        HostFacts cdi = new HostFacts(
                FixedFacts.GOOD.system(),
                FixedFacts.GOOD.process(),
                described,
                new DockerFacts(
                        version,
                        ok("docker", "runc"),
                        ok("docker", "/etc/cdi /var/run/cdi"),
                        version,
                        SocketAccess.OPEN,
                        false,
                        null),
                FixedFacts.LAN,
                1L << 40,
                FixedFacts.GOOD.clock());
        assertThat(of("GPUs in Docker", cdi).severity()).isEqualTo(Severity.OK);
    }

    @Test
    void containerThatHasLostItsGpusIsSaidWithTheMend() {
        DockerFacts good = FixedFacts.DOCKER;
        DockerFacts lost = new DockerFacts(
                good.version(),
                good.runtimes(),
                good.cdiFolders(),
                good.client(),
                good.socket(),
                false,
                failed("docker", "Failed to initialize NVML: Unknown Error"));
        assertThat(of("Container", FixedFacts.with(lost)).advice()).contains("corelink restart");
    }

    @Test
    void nodeWithoutGpusNeedsNoneOfThat() {
        HostFacts bare = gpus(missing("nvidia-smi"));
        assertThat(Prerequisites.isBlocked(Prerequisites.forContainer(bare, WITHOUT_GPUS)))
                .isFalse();
    }

    @Test
    void takenPortTellsItsOwnerAndOurOwnIsNoFault() {
        HostFacts taken =
                network("process 7 (nginx)", "process 8 (java -cp x org.corelink.server.Main)", missing("ufw"));
        assertThat(of("Port TCP 443", taken).text()).contains("process 7 (nginx)");
        assertThat(of("Port TCP 443", taken).severity()).isEqualTo(Severity.FAIL);
        assertThat(of("Port UDP 47101", taken).severity()).isEqualTo(Severity.OK);
    }

    /** Only root and its owner see the command line of a process. */
    @Test
    void portOfAnotherUsersConsoleIsNoFault() {
        NetworkFacts network = new NetworkFacts(
                "a process of user 61100",
                "a process of user 61100",
                PortAnswer.CONSOLE,
                true,
                missing("ufw"),
                missing("nft"),
                FixedFacts.LAN.lans(),
                false);
        assertThat(of("Port TCP 443", FixedFacts.with(network)).severity()).isEqualTo(Severity.OK);
        assertThat(of("Port UDP 47101", FixedFacts.with(network)).severity()).isEqualTo(Severity.OK);
    }

    @Test
    void nodeThatIsHeardOnThisHostHasTheGossipPort() {
        HostFacts taken = network("process 7 (nginx)", "a process of user 61100", missing("ufw"));
        assertThat(of("Port UDP 47101", taken).severity()).isEqualTo(Severity.FAIL);
        assertThat(of("Port UDP 47101", taken.withNode()).severity()).isEqualTo(Severity.OK);
        assertThat(of("Port TCP 443", taken.withNode()).severity()).isEqualTo(Severity.FAIL);
    }

    @Test
    void closedUfwIsOpenedForTheLanAlone() {
        Finding finding = of("Firewall", network(null, null, ok("ufw", "Status: active\n")));
        assertThat(finding.severity()).isEqualTo(Severity.WARN);
        assertThat(finding.fix())
                .containsExactly(
                        List.of(
                                "ufw",
                                "allow",
                                "proto",
                                "tcp",
                                "from",
                                "192.168.1.0/24",
                                "to",
                                "any",
                                "port",
                                "443,47102,47103"),
                        List.of(
                                "ufw",
                                "allow",
                                "proto",
                                "udp",
                                "from",
                                "192.168.1.0/24",
                                "to",
                                "any",
                                "port",
                                "47100,47101"));
    }

    @Test
    void rulesThatOnlyRootReadsAreAWarning() {
        assertThat(of("Firewall", network(null, null, failed("ufw", "ERROR: You need to be root")))
                        .advice())
                .contains("sudo");
    }

    @Test
    void noLanIsAWarning() {
        NetworkFacts alone =
                new NetworkFacts(null, null, PortAnswer.CLOSED, false, missing("ufw"), missing("nft"), Map.of(), false);
        assertThat(of("Multicast", FixedFacts.with(alone)).severity()).isEqualTo(Severity.WARN);
    }

    @Test
    void fullDiskAndWrongClockAreSaid() {
        assertThat(of("Disk", FixedFacts.withFree(1L << 30)).severity()).isEqualTo(Severity.WARN);
        assertThat(of("Clock", clock(-2.5)).severity()).isEqualTo(Severity.WARN);
        assertThat(of("Clock", clock(3_700.0)).severity()).isEqualTo(Severity.FAIL);
        assertThat(of("Clock", clock(null)).text()).contains("Can't tell whether the clock is accurate");
    }

    private static Finding of(String subject, HostFacts facts) {
        return Prerequisites.forContainer(facts, WANTED).stream()
                .filter(finding -> finding.subject().equals(subject))
                .findFirst()
                .orElseThrow();
    }

    private static HostFacts docker(ProgramResult version, String runtimes) {
        ProgramResult noCdi = failed("docker", "no such field");
        return FixedFacts.with(
                new DockerFacts(version, ok("docker", runtimes), noCdi, version, SocketAccess.OPEN, false, null));
    }

    private static HostFacts gpus(ProgramResult list) {
        return FixedFacts.with(new GpuFacts(list, FixedFacts.TWO_GPUS.toolkit(), FixedFacts.TWO_GPUS.cdi(), List.of()));
    }

    private static HostFacts network(@Nullable String https, @Nullable String gossip, ProgramResult ufw) {
        return FixedFacts.with(new NetworkFacts(
                https, gossip, PortAnswer.OTHER_PROGRAM, false, ufw, missing("nft"), FixedFacts.LAN.lans(), false));
    }

    private static HostFacts clock(@Nullable Double seconds) {
        return FixedFacts.with(new ClockReading(seconds, "chrony"));
    }
}
