package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestNetwork;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two servers with default settings: pages offer only what can work. */
@NeedsRoot
@NeedsBrowser
class NodeNoticesIT {
    @TempDir
    private Path directory;

    private TestingConsole withGpus(TestingConsole.Builder builder) throws Exception {
        TestingConsole console = builder.build();
        console.nvidiaSmi()
                .set("machine", FakeNode.geForce().remove(0, "process.0").toTables());
        return console.start();
    }

    private TestingConsole.Builder builder(String name) throws IOException {
        return TestingConsole.builder(Files.createDirectory(directory.resolve(name)))
                .name(name)
                .defaultGossip();
    }

    private static String cable(TestNetwork network) throws IOException {
        return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(network.address()))
                .getName();
    }

    private static TestNetwork.Host host(TestNetwork network) throws IOException {
        TestNetwork.Host host = network.addHost("ws2");
        host.plugIn();
        return host;
    }

    @Test
    void otherNodeAndDrainedNodeGiveTheReasonInsteadOfAForm() throws Exception {
        try (TestAccount account = MadeUpAccounts.add("corelink-notices");
                TestNetwork network = TestNetwork.create();
                TestingConsole second =
                        withGpus(builder("ws2").prefix(host(network).prefix()));
                TestingConsole first = withGpus(builder("ws1").set("CORELINK_GOSSIP_INTERFACES", cable(network)));
                TestBrowser browser = new TestBrowser(first.port())) {
            browser.signIn("", account);
            browser.await("the link in place of the users", () -> browser.is(".node-header .elsewhere"));
            browser.picture(Path.of("target", "screenshots", "unencrypted-list.png"));
            assertThat(browser.all("#part .elsewhere")).hasSize(1);
            assertThat(browser.is("#part[data-deciding~=user]"))
                    .as("the list reloads whenever a user changes")
                    .isFalse();

            browser.open("nodes/ws2");
            assertThat(browser.find(".node-notice.access").getText()).contains("cluster traffic is unencrypted");
            assertThat(browser.find(".node-notice.access a").getAttribute("href"))
                    .matches("https://[0-9.]+:" + second.port() + "/machine.xhtml\\?id=.+");
            assertThat(browser.is("[data-reserve]")).isFalse();
            browser.picture(Path.of("target", "screenshots", "unencrypted-node.png"));

            browser.open("nodes/ws1");
            browser.find("[data-reserve]");
            assertThat(browser.is(".node-notice")).isFalse();
            Files.writeString(first.data().resolve("labels"), "maintenance=on\n");
            browser.await("the notice", () -> browser.is(".node-notice.maintenance"));
            assertThat(browser.is("[data-reserve]")).isFalse();
            browser.open("");
            browser.await(
                    "the drained node",
                    () -> browser.texts(".node-header [data-cell=trouble]").contains("In maintenance"));
            browser.picture(Path.of("target", "screenshots", "maintenance-list.png"));
            assertThat(browser.complaints()).isEmpty();
        }
    }
}
