package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands without options or a password, on a node with two GPUs in a network of its own. */
@NeedsRoot
@NeedsPrograms("gcc")
class LocalCommandsIT {
    private static final String ANNA = AdministratorAccount.NAME;

    @TempDir
    private static Path folder;

    private static GpuHost host;
    private static AdministratorAccount anna;
    private static Path image;

    @BeforeAll
    static void start() throws Exception {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        image = AssembledImage.copyForEverybody(folder);
        anna = AdministratorAccount.create();
        host = new GpuHost(folder, 2);
        eventually(() -> assertThat(asRoot("corelink status")).contains("2 of 2 free"));
    }

    @AfterAll
    static void stop() {
        host.close();
        anna.close();
    }

    /** The output of a script, and its exit code in the last line. */
    private static String asRoot(String script) throws IOException, InterruptedException {
        return run(List.of(), script);
    }

    private static String as(String user, String script) throws IOException, InterruptedException {
        return run(List.of("setpriv", "--reuid", user, "--regid", "65534", "--clear-groups"), script);
    }

    private static String run(List<String> prefix, String script) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("bash", "-c", "PATH=" + image + "/bin:$PATH; exec </dev/null; " + script));
        return Shell.run(host.in(command));
    }

    /** A request with the exit codes of the protocol, and without a fallback to Java. */
    private static String raw(String command) {
        return image + "/lib/local --raw '' '' 0 no " + command;
    }

    @Test
    void accountNeedsNeitherOptionsNorAPassword() throws Exception {
        assertThat(as(ANNA, "corelink nodes"))
                .containsPattern("0 +free +H200")
                .contains("2 of 2 GPUs free")
                .doesNotContain("\033")
                .endsWith("\n0");
        assertThat(as(ANNA, "corelink"))
                .contains("is running", "corelink serve, started by root", ":8443/", "Encryption  off", "1 online")
                .endsWith("\n0");
        assertThat(as(ANNA, "corelink status --json")).contains("\"runsAs\":\"serve\"", "\"freeGpuCount\":2");
        assertThat(as(ANNA, "corelink nodes --json gpu=1"))
                .contains("\"gpu\":1")
                .doesNotContain("\"gpu\":0");
        assertThat(as(ANNA, "corelink gpu-report")).contains("GPU-1").endsWith("\n0");
    }

    @Test
    void serverAndJavaPrintTheSameTable() throws Exception {
        String options = " --columns model,mem,user,run";
        // Only Java knows --hostname.
        assertThat(as(ANNA, "corelink nodes --hostname x" + options))
                .isEqualTo(as(ANNA, "corelink nodes" + options))
                .contains("JOB");
    }

    @Test
    void jobsNeedsNoJavaAndListsReservations() throws Exception {
        assertThat(as(ANNA, raw("jobs"))).isEqualTo("No jobs are running or queued, and no GPUs are reserved.\n0");
        assertThat(as(ANNA, "corelink jobs team:vision"))
                .contains("Jobs have user, node")
                .endsWith("\n2");
        assertThat(as("daemon", "corelink jobs"))
                .contains("daemon is a system account")
                .endsWith("\n1");
        try {
            assertThat(as(ANNA, "corelink reserve -n 1 --for 2h")).endsWith("\n0");
            eventually(() -> assertThat(as(ANNA, "corelink jobs mine")).containsPattern("reserved +" + ANNA));
            // Only Java knows --hostname.
            assertThat(as(ANNA, "corelink jobs --hostname x mine")).isEqualTo(as(ANNA, "corelink jobs mine"));
            assertThat(as(ANNA, "corelink jobs --json")).contains("\"state\":\"reserved\"");
        } finally {
            as(ANNA, "corelink release");
            eventually(() -> assertThat(asRoot("corelink status")).contains("2 of 2 free"));
        }
    }

    /** Only a stand-in for the server can end a reply early. */
    @Test
    void longReplyArrivesUnchangedOrNotAtAll() throws Exception {
        String script = """
            coproc perl -MIO::Socket::INET -e '
                $listener = IO::Socket::INET->new(LocalAddr => "127.0.0.9:27104", Listen => 1, ReuseAddr => 1) or die;
                $| = 1; print "ready\\n"; $/ = "\\0";
                $client = $listener->accept; <$client>; print $client "server 12345678901 1 9 /\\n"; <$client> for 1 .. 7;
                print $client "reply 0 5 %d\\n", "note\\n", "\\xc3\\xa4 \\n" x 50000, "\\n\\n"'
            read -r -u "${COPROC[0]}"
            LC_ALL=C.UTF-8 corelink drain --port 9 && echo end
            """;
        assertThat(asRoot(script.formatted(200_002)))
                .isEqualTo("corelink: note\n" + "ä \n".repeat(50_000) + "\n\nend\n0");
        assertThat(asRoot(script.formatted(200_003)))
                .startsWith("corelink: CoreLink didn't finish its response.")
                .endsWith("Try again.\n4");
    }

    @Test
    void systemAccountIsToldWhyItHasNoRole() throws Exception {
        assertThat(as("daemon", "corelink nodes"))
                .contains("daemon is a system account", "Use your own account")
                .doesNotContain("H200", "Password")
                .endsWith("\n1");
    }

    @Test
    void processInAnotherNamespaceDoesNotGetTheAccountOfItsUid() throws Exception {
        for (String sandbox : List.of("--user --map-root-user", "--pid --fork --mount-proc")) {
            assertThat(asRoot("unshare " + sandbox + " " + raw("nodes")))
                    .contains("container")
                    .doesNotContain("H200")
                    .endsWith("\n105");
        }
    }

    /** This is all that a port forward or a container with host networking can do. */
    @Test
    void namingAProcessWithTheSameUidIsNotEnough() throws Exception {
        String request = "exec 3<>/dev/tcp/127.0.0.1/27104;"
                + " printf '%s\\0' corelink-local-1 $$ '' 0 no +0000 nodes 0 >&3; cat <&3";
        assertThat(as(ANNA, request)).contains("reply 105 ").doesNotContain("H200");
    }

    @Test
    void browserGetsNoResponse() throws Exception {
        String request = "exec 3<>/dev/tcp/127.0.0.1/27104;"
                + " printf 'POST / HTTP/1.1\\r\\n\\r\\n\\0corelink-local-1\\0' >&3; cat <&3 2>/dev/null | wc -c";
        assertThat(as(ANNA, request)).isEqualTo("0\n0");
    }

    @Test
    void argumentsBeyondTheLimitAreRefused() throws Exception {
        assertThat(asRoot("corelink nodes $(seq 300)")).contains("too long").endsWith("\n2");
    }

    @Test
    void ownServerIsPreferredAndAnotherUsersServerMustBeAskedFor() throws Exception {
        Path data = Files.createDirectory(folder.resolve("annas"));
        Shell.run("chown", ANNA, data.toString());
        List<String> serve = new ArrayList<>(List.of("setpriv", "--reuid", ANNA, "--regid", "65534"));
        serve.add("--clear-groups");
        serve.addAll(AssembledImage.serve(image, 9_443));
        serve.addAll(List.of("--data", data.resolve("data").toString()));
        Process second = new ProcessBuilder(host.in(serve))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("second.log").toFile())
                .start();
        try {
            eventually(() -> assertThat(as(ANNA, "corelink status"))
                    .as("%s", Files.readString(folder.resolve("second.log")))
                    .contains(":9443/", "Using the server on port 9443", "also running on port 8443"));
            assertThat(as(ANNA, "corelink status --port 8443"))
                    .contains(":8443/")
                    .doesNotContain("Using");
            assertThat(as(ANNA, "corelink status --data " + folder.resolve("data")))
                    .contains(":8443/");
            assertThat(asRoot("corelink status")).contains(":8443/").doesNotContain("9443");
            assertThat(asRoot("corelink status --port 9443")).contains("started by " + ANNA);
            assertThat(asRoot(image + "/lib/local --raw '' " + data + " 0 no status"))
                    .contains("run by " + ANNA, "--port 9443")
                    .endsWith("\n105");
        } finally {
            second.destroyForcibly().onExit().join();
        }
    }
}
