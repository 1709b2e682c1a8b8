package org.corelink.ui.page;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.Shell;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestKeys;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Sandbox;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the pictures of the manual: of a sealed cluster, on a network that ends on this node. Its name is not that of a
 * test, so that {@code ./verify} does not change the sources; testing.md has the command.
 */
@NeedsRoot
@NeedsBrowser
class SitePictures {
    private static final Path FOLDER = Path.of("../src/site/resources/images");
    private static final String CABLE = "clk-pictures";

    private static final int NODES = 20;

    /** Until the averages of the last minute are known. */
    private static final long WARM_UP_SECONDS = 75;

    /** The load of a GPU that trains, in percent. */
    private static final int[] LOADS = {91, 94, 88, 95, 72, 90, 93};

    private static final int STEPS = 14;
    private static final int STEP_SECONDS = 10;

    private static final List<PagesIT.Page> PAGES = List.of(
            new PagesIT.Page("node", "machine.xhtml?id={sim-002}", "#connection[data-state=live]"),
            new PagesIT.Page("models", "models", "main h1"),
            new PagesIT.Page("alerts", "alerts", "#attention"),
            new PagesIT.Page("usage", "usage", ".usage"),
            new PagesIT.Page("run", "run?user=anna&program=pretrain.py", "main svg"),
            new PagesIT.Page("kiosk", "cluster.xhtml?kiosk&view=map", "#connection[data-state=live]"));

    /** The short pages: people, different cards, a lost node, and the record of a card. */
    private static final List<PagesIT.Page> SHORT_PAGES = List.of(
            new PagesIT.Page("people", "manager/people", ".people tr:first-child .roles"),
            new PagesIT.Page("differences", "alerts?view=drift", ".differences"),
            new PagesIT.Page("incidents", "alerts?view=history&text=sim-004", ".incidents"),
            new PagesIT.Page("card", "machine.xhtml?id={sim-001}&gpu=3", ".card-record"));

    @TempDir
    static Path folder;

    private static TestingConsole console;
    private static TestAccount account;
    private static int port;

    @BeforeAll
    static void startCluster() throws Exception {
        Sandbox.require();
        Shell.run("useradd", "--no-create-home", "--shell", "/bin/sh", "ada");
        account = new TestAccount("ada", "").withPassword(UUID.randomUUID().toString());
        Shell.run("ip", "link", "add", CABLE, "type", "veth", "peer", "name", CABLE + "2");
        Shell.run("ip", "address", "add", "10.79.7.1/24", "dev", CABLE);
        Shell.run("ip", "link", "set", CABLE, "up");
        Shell.run("ip", "link", "set", CABLE + "2", "up");
        Files.writeString(
                Files.createDirectories(folder.resolve("data")).resolve("roles"),
                "admin: user:" + account.name() + "\n");
        console = cluster(folder).start();
        port = console.port();
        console.nvidiaSmi().set("0.utilization.gpu", "64");
        console.nvidiaSmi().set("0.memory.used", "9800");
        console.nvidiaSmi().set("0.temperature.gpu", "58");
        console.nvidiaSmi().set("0.power.draw", "231.00");
        TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
    }

    private static TestingConsole.Builder cluster(Path directory) throws Exception {
        return TestingConsole.builder(directory)
                .realPam()
                .set(Map.of(
                        "CORELINK_HOSTNAME",
                        "gpu-desk",
                        "CORELINK_GOSSIP_INTERFACES",
                        CABLE,
                        "CORELINK_SIMULATE",
                        Integer.toString(NODES),
                        "CORELINK_GOSSIP_MODE",
                        "sealed",
                        "CORELINK_GOSSIP_KEYS",
                        TestKeys.in(directory, 1).toString()));
    }

    @AfterAll
    static void endCluster() throws Exception {
        try (var _ = account;
                var _ = console) {
            Shell.run("ip", "link", "delete", CABLE);
        }
    }

    @Test
    void ofTheManual() throws Exception {
        try (TestBrowser browser = new TestBrowser(port)) {
            browser.signIn("cluster.xhtml", account);
            browser.size(1440, 900);
            browser.theme("dark");
            for (PagesIT.Page page : PAGES) {
                take(browser, page);
            }
            browser.size(1280, 420);
            for (PagesIT.Page page : SHORT_PAGES) {
                take(browser, page);
            }
        }
    }

    private static void take(TestBrowser browser, PagesIT.Page page) throws Exception {
        browser.open(browser.withIds(page.path()));
        browser.await(page + " to be complete", () -> browser.is(page.ready()));
        // Plots and the map are drawn after the first values have come.
        TimeUnit.SECONDS.sleep(2);
        // On a busy machine, the page can have lost its connection, and be grey.
        browser.await(page + " to be live", () -> browser.is("#connection[data-state=live]"));
        // The kernel of the host that takes the pictures differs from those of the simulated nodes.
        browser.run("""
            document.querySelector('.card-record')?.scrollIntoView({ block: 'center' });
            [...document.querySelectorAll('.differences tr')].find(row => row.textContent.includes('gpu-desk'))?.remove();
            """);
        browser.picture(FOLDER.resolve(page + "-dark.webp"));
    }

    /** The dashboard shows what {@code --simulate} shows: a lab with few faults. */
    @Test
    void ofTheDashboard(@TempDir Path own) throws Exception {
        try (TestingConsole lab = cluster(own)
                        .set("CORELINK_SIMULATE_FAULTS", "0")
                        .simulatedNodes(NODES)
                        .start();
                TestBrowser browser = new TestBrowser(lab.port())) {
            TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
            browser.signIn("cluster.xhtml", account);
            browser.size(1440, 800);
            browser.theme("dark");
            take(browser, new PagesIT.Page("cluster", "cluster.xhtml", "#connection[data-state=live]"));
        }
    }

    @Test
    void ofASingleHost(@TempDir Path own) throws Exception {
        Process training = account.start("bash", "-c", "exec -a train.py sleep 600");
        try (TestingConsole desk =
                TestingConsole.builder(own).realPam().name("gpu-desk").build()) {
            // The first look finds these GPUs, so that none are missing later.
            desk.nvidiaSmi().set("machine", workstation(training.pid(), LOADS[0]));
            int single = desk.start().port();
            for (int step = 0; step < STEPS; step++) {
                desk.nvidiaSmi().set("machine", workstation(training.pid(), LOADS[step % LOADS.length]));
                TimeUnit.SECONDS.sleep(STEP_SECONDS);
            }
            try (TestBrowser browser = new TestBrowser(single)) {
                browser.signIn("", account);
                browser.size(1440, 720);
                browser.theme("dark");
                take(browser, new PagesIT.Page("host", "", "figure[data-gpu] canvas"));
            }
        } finally {
            training.destroy();
        }
    }

    /** Two GPUs, of which the first trains. */
    private static String workstation(long pid, int percent) {
        FakeNode node = FakeNode.dataCentre(2);
        for (int gpu = 0; gpu < 2; gpu++) {
            node.set(gpu, "name", "NVIDIA GeForce RTX 4090")
                    .set(gpu, "memory.total", 25_757_220_864L)
                    .set(gpu, "power.limit", 450_000);
        }
        node.set(0, "util.gpu", percent).set(0, "memory.used", 19_503_513_600L);
        node.set(0, "temperature", 68).set(0, "power", 4_000 * percent).set(0, "process.0", pid + " C 19084083200");
        node.set(1, "util.gpu", 0).set(1, "memory.used", 429_916_160).set(1, "temperature", 36);
        return node.set(1, "power", 22_000)
                .set(1, "processes", 0)
                .remove(1, "process.0")
                .toTables();
    }
}
