package org.corelink.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.corelink.node.Detail;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.machine.HostTrait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each next step follows the vendor of its GPU and the distribution of its host. */
class NextStepTest {
    /** Words in commands for the GPUs of each vendor. */
    private static final Map<GpuVendor, Pattern> WORDS =
            Map.of(GpuVendor.NVIDIA, Pattern.compile("nvidia|nvrm|xid"), GpuVendor.AMD, Pattern.compile("amd|kfd"));

    /** Programs of sudo, coreutils, grep, procps, util-linux and systemd, which each distribution installs. */
    private static final Set<String> EVERYWHERE = Set.of(
            "du",
            "ps",
            "mkdir",
            "sort",
            "tail",
            "grep",
            "dmesg",
            "findmnt",
            "mount",
            "hostnamectl",
            "journalctl",
            "systemctl",
            "systemd-tmpfiles");

    private static final Map<GpuVendor, String> OF_DRIVER =
            Map.of(GpuVendor.NVIDIA, "nvidia-smi", GpuVendor.AMD, "dmesg");

    private static final Map<String, String> PACKAGES = Map.of("psmisc", "fuser", "chrony", "chronyd");

    private static final Pattern INSTALLED = Pattern.compile("install -y ([a-z]+)");

    /** A program after sudo, or at the beginning of a part of the line. */
    private static final Pattern PROGRAM = Pattern.compile("(?:^|[|&;] )(?:sudo )?(?:env \\S+ )?(?!sudo )([a-z./-]+)");

    private static final Pattern UNIT = Pattern.compile("systemctl (?:enable|restart)(?: --now)? ([a-z-]+)");
    private static final Pattern LOG = Pattern.compile("/var/log/([a-z]+)");

    @TempDir
    private Path root;

    private static String command(ProblemKind kind, GpuVendor vendor, Set<HostTrait> host) {
        return problem(kind, vendor, host).command();
    }

    private static Problem problem(ProblemKind kind, GpuVendor vendor, Set<HostTrait> host) {
        return new Problem(kind, 3, null, Detail.NONE, List.of(), kind.step(), "ws7", vendor, host);
    }

    @ParameterizedTest
    @EnumSource
    void noCommandIsForGpusOfAnotherVendor(GpuVendor vendor) {
        for (ProblemKind kind : ProblemKind.values()) {
            String command = command(kind, vendor, Set.of());
            assertThat(command).as(kind.name()).doesNotContainPattern("\\{[a-z-]+}");
            WORDS.forEach((other, words) -> assertThat(
                            other != vendor && words.matcher(command).find())
                    .as(kind + " of " + vendor + ": " + command)
                    .isFalse());
        }
    }

    /** What a server has after its installation, without further packages. */
    @ParameterizedTest
    @CsvSource({
        "Debian 11,    apt-get systemd-timesyncd.service journal/ syslog",
        "Debian 13,    apt-get systemd-timesyncd.service journal/",
        "Ubuntu 20.04, apt-get fuser systemd-timesyncd.service journal/ syslog",
        "Ubuntu 26.04, apt-get fuser chrony.service journal/ syslog",
        "RHEL 8,       dnf chronyd.service messages",
        "RHEL 10,      dnf chronyd.service messages",
        "SLES 15,      zypper chronyd.service messages",
        "SLES 16,      zypper chronyd.service journal/",
        "without a time service and a log, apt-get",
        "without both and with RPM, dnf",
        "without both on SUSE, zypper",
    })
    void commandsExistOnTheDistribution(String name, String files) throws IOException {
        for (String file : files.split(" ", -1)) {
            String folder = file.endsWith(".service")
                    ? "usr/lib/systemd/system"
                    : Set.of("journal/", "messages", "syslog").contains(file) ? "var/log" : "usr/bin";
            Files.createDirectories(root.resolve(folder));
            Files.createDirectories(root.resolve(folder).resolve(file));
        }
        Set<HostTrait> host = HostTrait.of(root, "root", "corelink");
        for (ProblemKind kind : ProblemKind.values()) {
            for (GpuVendor vendor : GpuVendor.values()) {
                assertExists(
                        command(kind, vendor, host),
                        vendor,
                        files.replace("/", "").replace(".service", ""),
                        name + ", " + kind);
            }
        }
    }

    private static void assertExists(String command, GpuVendor vendor, String files, String place) {
        Set<String> known = new HashSet<>(EVERYWHERE);
        known.addAll(List.of(files.split(" ", -1)));
        known.addAll(List.of("corelink", OF_DRIVER.get(vendor)));
        // It comes with the driver on the hosts that can have its alert.
        known.add("nvidia-fabricmanager");
        // The same goes for Slurm.
        known.add("scontrol");
        found(INSTALLED, command).map(PACKAGES::get).forEach(known::add);
        if (command.contains("mkdir -p /var/log/journal")) {
            known.add("journal");
        }
        assertThat(Stream.of(PROGRAM, UNIT, LOG).flatMap(pattern -> found(pattern, command)))
                .as(place + ": " + command)
                .isSubsetOf(known);
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    /** A GPU that shows a desktop, and one without the program of AMD, can only be reset by a restart of the node. */
    @Test
    void gpuIsOnlyResetWhereThatIsPossible() {
        Set<HostTrait> server = EnumSet.of(HostTrait.APT, HostTrait.SERVICE);
        assertThat(command(ProblemKind.RESET_ADVISED, GpuVendor.NVIDIA, server))
                .startsWith("sudo systemctl stop corelink; sudo nvidia-smi -pm 0;")
                .contains("--gpu-reset -i 3;");
        assertThat(command(ProblemKind.RESET_ADVISED, GpuVendor.AMD, server)).endsWith("reboot");
        server.add(HostTrait.AMD_SMI);
        assertThat(command(ProblemKind.RESET_ADVISED, GpuVendor.AMD, server)).contains("amd-smi reset");
        server.add(HostTrait.DCGM);
        assertThat(command(ProblemKind.RESET_ADVISED, GpuVendor.NVIDIA, server))
                .contains("sudo systemctl stop nvidia-dcgm; ", "; sudo systemctl start nvidia-dcgm");
        server.add(HostTrait.DESKTOP);
        for (GpuVendor vendor : GpuVendor.values()) {
            Problem problem = problem(ProblemKind.RESET_ADVISED, vendor, server);
            assertThat(problem.command()).endsWith("systemctl reboot");
            assertThat(problem.nextStep())
                    .isEqualTo("Reboot ws7 once its jobs finish. This command waits for them, then reboots");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SERVICE,    sudo corelink --may-restart,   systemctl stop corelink",
        "CONTAINER,  sudo corelink --may-restart,   docker stop corelink",
        "USER,       corelink --may-restart,        sudo nvidia-smi -pm 0",
        "USER CLONE, ./corelink --may-restart,      sudo nvidia-smi -pm 0",
        "CLONE,      sudo ./corelink --may-restart, sudo nvidia-smi -pm 0"
    })
    void commandsReachTheConsoleAsItRuns(String traits, String restart, String reset) {
        Set<HostTrait> host = HostTrait.ofWords(traits);
        assertThat(command(ProblemKind.RESTART_DUE, GpuVendor.NVIDIA, host)).startsWith(restart);
        assertThat(command(ProblemKind.RESET_ADVISED, GpuVendor.NVIDIA, host)).contains(reset);
    }

    @ParameterizedTest
    @CsvSource({
        "RESTART_DUE,  sudo docker exec corelink corelink --may-restart --wait 12h && sudo systemctl reboot",
        "MEMORY_WORN,  sudo docker exec corelink corelink --gpu-report",
        "MODEL_ON_CPU, sudo docker exec corelink corelink --models",
        "DOWN,         corelink --check ws7"
    })
    void commandsOfTheImageRunInItsContainer(ProblemKind kind, String expected) {
        assertThat(command(kind, GpuVendor.NVIDIA, Set.of(HostTrait.CONTAINER, HostTrait.IMAGE)))
                .isEqualTo(expected);
    }

    @Test
    void withoutALogTheNextStepIsToKeepIt() {
        Problem lost = problem(ProblemKind.POWER_LOST, GpuVendor.NVIDIA, EnumSet.of(HostTrait.DNF));
        assertThat(lost.nextStep())
                .startsWith(
                        "Check the power cables, PDU and UPS of ws7, and ask whether anyone reset it. ws7 doesn't keep"
                                + " logs from previous boots.");
        assertThat(lost.command()).contains("/var/log/journal");
        assertThat(problem(ProblemKind.REBOOT, GpuVendor.NVIDIA, EnumSet.of(HostTrait.DNF))
                        .nextStep())
                .contains("ws7 doesn't keep logs");
    }

    /** Earlier releases refuse the verb form. */
    @ParameterizedTest
    @CsvSource({
        "VERBS,                 sudo corelink may-restart --wait",
        "VERBS CONTAINER IMAGE, sudo docker exec corelink corelink may-restart --wait",
        "VERBS USER CLONE,      ./corelink may-restart --wait",
        "SERVICE,               sudo corelink --may-restart --wait",
        "'',                    sudo corelink --may-restart --wait"
    })
    void commandsAreVerbsWhereTheNodeTakesThem(String traits, String start) {
        assertThat(command(ProblemKind.RESTART_DUE, GpuVendor.NVIDIA, HostTrait.ofWords(traits)))
                .startsWith(start);
    }

    /** Neither the comparison of cards nor that of runs knows the vendor. */
    @Test
    void problemFromAComparisonHasTheVendorOfItsGpu() {
        Gpu radeon = Views.node("ws7", 1).state().gpus().getFirst().withModel("AMD Radeon RX 9070");
        Observation node = new Observation(
                "ws7",
                MemberState.ONLINE,
                null,
                false,
                Views.with(Views.node("ws7"), List.of(radeon), null).state(),
                null);
        for (ProblemKind kind : List.of(ProblemKind.CARD_DIFFERS, ProblemKind.RUN_STALLED)) {
            Problem compared = new Problem(kind, 0, null, Detail.NONE, "ws7");
            assertThat(ProblemLog.NONE.with(List.of(compared)).after(node).current())
                    .extracting(Problem::vendor)
                    .containsOnly(GpuVendor.AMD);
        }
    }
}
