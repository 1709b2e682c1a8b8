package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.corelink.host.real.Browser;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An admin without a password encrypts three running nodes that have default names, default settings and a Docker bridge each. */
@NeedsRoot
@NeedsBrowser
@NeedsPrograms("curl")
class AdminNodesIT {
    private static final String COMMAND = "#join-command";

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void oneClickOnePasteForEachNodeAndOneClickToFinish() throws Exception {
        try (LanOfNodes lan = new LanOfNodes();
                ServedNode ws1 = node(lan, "ws1", 0);
                ServedNode ws2 = node(lan, "ws2", 1);
                ServedNode ws3 = node(lan, "ws3", 2);
                Browser browser = new Browser()) {
            for (ServedNode node : List.of(ws1, ws2, ws3)) {
                node.serve();
            }
            browser.resize(1280, 900);
            signIn(browser, ws2);
            signIn(browser, ws1);
            withOtherSession("--data", "link=" + link(ws1).split("#", 2)[1] + "&confirm=root", url(ws1, "/login"));
            ageSessions(ws1);
            ws1.await("all nodes", online -> online.size() == 3);

            String revoked = turnOn(browser, ws1);
            assertThat(withOtherSession(url(ws1, "/manager/nodes")))
                    .as("the page in a session that hasn't confirmed")
                    .contains("Show command")
                    .doesNotContain(token(revoked));
            String command = replaceInvitation(browser, ws2, revoked);
            joinWs2(browser, ws2, command);
            joinWs3AfterALostConnection(browser, ws1, ws3, command);
            finish(browser, ws1, ws3, command);
            checkCertificates(ws1, ws2, ws3);
            checkJoinedNodesPage(browser, ws2);
            evictAndRemoveWs3(browser, ws1, ws3);
            checkLogs(ws1, List.of(revoked, command));
        }
    }

    private ServedNode node(LanOfNodes lan, String name, int number) throws Exception {
        ServedNode node = new ServedNode(name, lan.add(name, number), folder);
        String docker = "ip link add docker0 type bridge && ip link add veth0 type veth peer name veth1"
                + " && ip link set veth0 master docker0 up && ip link set veth1 up"
                + " && ip address add 172.17.0.1/16 dev docker0 && ip link set docker0 up";
        assertThat(paste(node, docker)).isEqualTo("\n0");
        return node;
    }

    /** Runs a line in a shell on the node. Neither its home directory nor its hostname are those of the server. */
    private String paste(ServedNode node, String line) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(LanOfNodes.on(node.name()));
        command.addAll(List.of(
                "env",
                "--unset=SUDO_USER",
                "HOME=" + Files.createDirectories(folder.resolve("home")),
                "PATH=" + AssembledImage.FOLDER.resolve("bin") + ":" + System.getenv("PATH"),
                "sh",
                "-c",
                line));
        return Shell.run(command);
    }

    private static String url(ServedNode node, String path) {
        return "https://" + node.address() + ":8443" + path;
    }

    private String link(ServedNode node) throws Exception {
        return url(
                node,
                ServedNode.find("/login#[0-9a-f]{32}", paste(node, "corelink login"))
                        .group());
    }

    private void signIn(Browser browser, ServedNode node) throws Exception {
        browser.open(link(node));
        browser.click("#use-link button");
        browser.awaitText(".account", "root");
    }

    /** A confirmation lasts 5 minutes, which a busy machine can use up. */
    private void confirmAgain(Browser browser, ServedNode node) throws Exception {
        signIn(browser, node);
        assertThat(browser.texts("#encryption-banner")).isEmpty();
        browser.open(url(node, "/manager/nodes"));
    }

    private String withOtherSession(String... arguments) throws IOException, InterruptedException {
        String cookies = folder.resolve("cookies").toString();
        List<String> curl = new ArrayList<>(
                List.of("curl", "--silent", "--insecure", "--noproxy", "*", "-b", cookies, "-c", cookies));
        curl.addAll(List.of(arguments));
        return Shell.run(curl);
    }

    /** A busy machine can miss the time limit of a connection. */
    private String join(ServedNode node, String command) throws IOException, InterruptedException {
        String output = paste(node, command);
        for (int retry = 0; retry < 3 && output.contains("The same command works"); retry++) {
            output = paste(node, command);
        }
        return output;
    }

    /** As if the admin had signed in ten minutes ago. */
    private static void ageSessions(ServedNode node) throws Exception {
        node.stop();
        Path sessions = node.folder().resolve("data").resolve(node.name()).resolve("sessions");
        long age = Duration.ofMinutes(10).toNanos();
        Files.writeString(
                sessions,
                Pattern.compile("(?<=\"passwordNanos\":)-?[0-9]++")
                        .matcher(Files.readString(sessions))
                        .replaceAll(time -> Long.toString(Long.parseLong(time.group()) - age)));
        node.serve();
    }

    private String turnOn(Browser browser, ServedNode ws1) throws Exception {
        browser.open(url(ws1, "/"));
        browser.awaitText("#encryption-banner", "Turn on encryption to see users and reserve GPUs on other nodes.");
        screenshots(browser, "1-banner");
        browser.click("#encryption-banner a");
        browser.awaitText("#new-certificate", "gets a certificate from this node's CA");
        screenshots(browser, "2-unencrypted");

        browser.click("#invite button");
        browser.awaitText(".pending", "sign-in link");
        screenshots(browser, "3-confirm");
        assertThat(ws1.folder().resolve("nodes/ws1/gossip-keys")).doesNotExist();
        browser.type(".pending [name=password]", link(ws1));
        browser.click(".pending button");
        browser.awaitText(COMMAND, "| corelink --join " + ws1.address() + ":47102 ");
        browser.awaitText("#encryption-title", "1 of 3 nodes");
        browser.awaitText("#revoke", "Expires at", "Created by root");
        browser.awaitText("#cut-off", "ws2, ws3");
        screenshots(browser, "4-invitation");
        return copy(browser);
    }

    private static String copy(Browser browser) throws IOException {
        String shown = browser.texts(COMMAND).getFirst();
        browser.click("#for-command button");
        eventually(() -> assertThat(browser.clipboard()).isEqualTo(shown));
        return shown;
    }

    private String replaceInvitation(Browser browser, ServedNode ws2, String revoked) throws Exception {
        browser.click("#revoke button");
        browser.awaitText(".response", "Revoked the invitation");
        assertThat(browser.source()).doesNotContain(token(revoked));
        assertThat(join(ws2, revoked)).contains("Can't reach an invitation").endsWith("\n4");
        browser.click("#invite button");
        browser.awaitText(COMMAND, "--join");
        assertThat(join(ws2, revoked)).contains("The token doesn't match").endsWith("\n1");
        browser.awaitText("#join-failures", ws2.address(), "The token doesn't match");
        return copy(browser);
    }

    private void joinWs2(Browser browser, ServedNode ws2, String command) throws Exception {
        assertThat(join(ws2, command)).contains("Joined ws1's cluster as ws2.").endsWith("\n0");
        assertThat(folder.resolve("home")).isEmptyDirectory();
        browser.awaitText("[data-node=ws2] .encryption", "Encrypted");
        browser.awaitText("[data-node=ws3] .encryption", "Not joined");
        assertThat(browser.texts("#join-failures p")).isEmpty();
    }

    private void joinWs3AfterALostConnection(Browser browser, ServedNode ws1, ServedNode ws3, String command)
            throws Exception {
        List<String> java = new ArrayList<>(LanOfNodes.on("ws3"));
        java.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                StallingProxy.class.getName(),
                ws1.address(),
                "47102"));
        Process proxy = new ProcessBuilder(java).start();
        try (ExecutorService threads = Executors.newSingleThreadExecutor()) {
            String detour = "127.0.0.1:" + proxy.inputReader().readLine();
            Future<String> attempt =
                    threads.submit(() -> paste(ws3, command.replace(ws1.address() + ":47102", detour)));
            eventually(() -> assertThat(ws1.folder().resolve("issued/ws3.crt")).exists());
            proxy.destroyForcibly();
            assertThat(attempt.get()).contains("The same command works").endsWith("\n1");
        } finally {
            proxy.destroyForcibly();
        }
        assertThat(ws3.folder().resolve("nodes/ws3/gossip-keys")).doesNotExist();
        confirmAgain(browser, ws1);
        browser.awaitText("#join-failures", "ws3", "run it again");
        browser.click("#installation [value=docker]");
        browser.awaitText("#join-docker", "| docker exec -i corelink corelink --join");
        screenshots(browser, "5-interrupted");
        assertThat(join(ws3, command)).contains("Joined ws1's cluster as ws3.").endsWith("\n0");
        browser.awaitText("#encryption-title", "3 of 3 nodes");
    }

    private void finish(Browser browser, ServedNode ws1, ServedNode ws3, String command) throws Exception {
        ws3.stop();
        confirmAgain(browser, ws1);
        browser.awaitText("#follow-later", "ws3");
        assertThat(browser.texts("#cut-off")).isEmpty();
        screenshots(browser, "6-finish");
        browser.click("#finish button");
        browser.awaitText(".response", "Turned off unencrypted traffic", "The invitation was revoked");
        assertThat(browser.source()).doesNotContain(token(command));
        browser.awaitText("[data-node=ws2] .encryption", "Encrypted only");
        browser.click("[data-node=ws3] .wake button");
        browser.awaitText(".response", "ws3");
        ws3.serve();
        browser.awaitText("[data-node=ws3] .encryption", "Encrypted only");
        screenshots(browser, "7-encrypted");
    }

    /** Even the first node's copy of the CA certificate comes to cover the short name of the last. */
    private void checkCertificates(ServedNode ws1, ServedNode ws2, ServedNode ws3) {
        Path ca = folder.resolve("downloaded.pem");
        eventually(() -> {
            Shell.run("curl", "--silent", "--insecure", "--noproxy", "*", "-o", ca.toString(), url(ws2, "/ca.pem"));
            for (ServedNode node : List.of(ws1, ws2, ws3)) {
                String host = node.name() + ":8443";
                assertThat(Shell.run(
                                "curl",
                                "--silent",
                                "--show-error",
                                "--fail",
                                "--noproxy",
                                "*",
                                "--cacert",
                                ca.toString(),
                                "--resolve",
                                host + ":" + node.address(),
                                "https://" + host + "/healthz"))
                        .endsWith("\n0");
            }
        });
    }

    private static void checkJoinedNodesPage(Browser browser, ServedNode ws2) throws IOException {
        browser.open(url(ws2, "/manager/nodes"));
        browser.awaitText("#obstacle", "Open Admin > Nodes on ws1");
        assertThat(browser.texts("#invite, .evict")).isEmpty();
        screenshots(browser, "8-joined-node");
    }

    private void evictAndRemoveWs3(Browser browser, ServedNode ws1, ServedNode ws3) throws Exception {
        confirmAgain(browser, ws1);
        browser.click("#invite button");
        browser.awaitText(COMMAND, "--join");
        browser.click("[data-node=ws3] .evict summary");
        screenshots(browser, "9-evict");
        browser.click("[data-node=ws3] .evict button");
        browser.awaitText(".response", "Evicted [ws3]");
        assertThat(browser.texts("#invitation")).as("ws3 may know its token").isEmpty();
        ws3.stop();
        confirmAgain(browser, ws1);
        ws1.await("two nodes", online -> online.equals(Set.of("ws1", "ws2")));
        // A node can only be removed a minute after it was last seen.
        eventually(Duration.ofMinutes(3), () -> {
            if (!browser.texts("[data-node=ws3] .remove").isEmpty()) {
                browser.click("[data-node=ws3] .remove button");
            }
            eventually(
                    Duration.ofSeconds(5),
                    () -> assertThat(browser.texts("[data-node=ws3]")).isEmpty());
        });
    }

    private static void checkLogs(ServedNode ws1, List<String> commands) throws IOException {
        String audit = Files.readString(ws1.folder().resolve("data/ws1/audit.log"));
        assertThat(audit)
                .contains("command=\"invite\"", "command=\"uninvite\"", "command=\"encrypt\"", "node-join-rejected")
                .containsPattern("node-join-interrupted .*node=\"ws3\"")
                .containsPattern("node-joined .*user=\"root\" node=\"ws2\"");
        for (String command : commands) {
            assertThat(audit + ws1.log()).doesNotContain(token(command));
        }
    }

    private static String token(String command) {
        return ServedNode.find("echo ([0-9a-f]{32}) ", command).group(1);
    }

    private static void screenshots(Browser browser, String step) throws IOException {
        browser.screenshot("nodes-" + step);
        browser.resize(390, 1400);
        browser.screenshot("nodes-" + step + "-phone");
        browser.resize(1280, 900);
    }
}
