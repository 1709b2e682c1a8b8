package org.corelink.host.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.corelink.host.AdministratorAccount;
import org.corelink.host.setup.FreshHost;
import org.corelink.server.Version;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After each installation, a person signs in at the console and sees a GPU, while the folder of the build is out of sight. Needs
 * root.
 */
@NeedsRoot
class InstallationsIT {
    private static final Path SOURCES = Path.of(System.getProperty("corelink.sources"));
    private static final String IMAGE = System.getProperty("corelink.image");
    private static final String NAME = "corelink-" + Version.CURRENT;
    private static final String ARCHIVE = NAME + "-linux-x64.tar.gz";

    /** The archive, its hash, the installer and the package, as release.sh makes them, of the present build. */
    private static final String PACK = """
        source corelink-host/src/main/sh/prerequisites.sh
        source corelink-host/src/main/sh/release.sh
        # Compressing as a release does would take most of the time.
        gzip() { command gzip -1; }
        dpkg-deb() { command dpkg-deb -z1 "$@"; }
        mkdir -p "$1/release"
        cp -a "$2" "$1/$3"
        rm -f "$1/$3/runtime/lib/corelink.aot"
        add_shared_files . "$1/$3"
        export SOURCE_DATE_EPOCH=1700000000
        archive "$1/$3" "$1/release/$3-linux-x64.tar.gz"
        cp "$1/release/$3-linux-"{x64,aarch64}.tar.gz.sha256
        installer . "$1/release" "$4"
        debian_package . "$1" "$4" "$4" x64
        """;

    @TempDir
    private static Path work;

    @TempDir
    private Path home;

    @BeforeAll
    static void pack() throws Exception {
        ProcessBuilder pack = new ProcessBuilder(
                "bash", "-euo", "pipefail", "-c", PACK, "pack", work.toString(), IMAGE, NAME, Version.CURRENT);
        assertThat(Shell.run(pack.directory(SOURCES.toFile()))).endsWith("\n0");
    }

    @Test
    void getCorelinkFromAWebServer() throws Exception {
        try (WebFolder web = new WebFolder(work.resolve("release"))) {
            Map<String, String> environment =
                    Map.of("HOME", home.toString(), "PATH", "/usr/bin:/bin", "CORELINK_RELEASE", web.address());
            assertThat(Shell.run(
                            environment,
                            List.of(
                                    "sh",
                                    work.resolve("release/get-corelink.sh").toString())))
                    .contains("is ready")
                    .endsWith("\n0");
        }
        assertGpuIsShown(home.resolve(".local/bin/corelink"));
    }

    @Test
    void archiveThatIsUnpackedAndMoved() throws Exception {
        Path first = Files.createDirectory(home.resolve("first"));
        assertThat(Shell.run("tar", "-xzf", work.resolve("release/" + ARCHIVE).toString(), "-C", first.toString()))
                .isEqualTo("\n0");
        assertThat(Shell.run(first.resolve(NAME + "/lib/rehearse").toString())).endsWith("\n0");
        Path second = Files.move(first, home.resolve("a second place"));
        assertGpuIsShown(second.resolve(NAME + "/bin/corelink"));
    }

    @Test
    void debianPackageInAChroot() throws Exception {
        try (FreshHost node = new FreshHost()) {
            ServedConsole.installGpus(node.inside(Path.of("/usr/local/bin")));
            String deb = "corelink_" + Version.CURRENT + "_amd64.deb";
            Files.copy(work.resolve("release").resolve(deb), node.inside(Path.of("/root/" + deb)));
            String account = "useradd --shell /bin/sh bert && echo bert:secret | chpasswd";
            // What it depends on is there, but dpkg has not installed it.
            assertThat(node.run("/root", "dpkg --force-depends --install " + deb + " && " + account))
                    .endsWith("\n0");
            assertThat(node.inside(Path.of("/usr/lib/systemd/system/corelink.service")))
                    .exists();
            List<String> command = node.command("/root", "corelink");
            try (ServedConsole console = ServedConsole.start(command)) {
                console.awaitGpu(node.inside(Path.of("/root/.corelink/ca/ca.crt")), "bert", "secret");
            }
        }
    }

    /** Without the folder of the build, and with a stand-in for nvidia-smi. */
    private void assertGpuIsShown(Path corelink) throws Exception {
        Path programs = Files.createDirectory(home.resolve("programs"));
        ServedConsole.installGpus(programs);
        List<String> command = new ArrayList<>(List.of(
                "unshare", "--mount", "sh", "-c", "mount -t tmpfs none \"$0\" && exec \"$@\"", IMAGE, "env", "-i"));
        command.addAll(List.of("HOME=" + home, "PATH=" + programs + ":/usr/sbin:/usr/bin:/sbin:/bin"));
        command.add(corelink.toString());
        try (AdministratorAccount _ = AdministratorAccount.create();
                ServedConsole console = ServedConsole.start(command)) {
            console.awaitGpu(
                    home.resolve(".corelink/ca/ca.crt"), AdministratorAccount.NAME, AdministratorAccount.PASSWORD);
        }
    }
}
