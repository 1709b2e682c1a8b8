package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestKeys;
import org.corelink.server.TestNetwork;
import org.corelink.server.TestingConsole;
import org.corelink.testing.NeedsBrowser;
import org.corelink.testing.NeedsRoot;
import org.corelink.ui.page.Axe;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first page of a single node, and of three. */
@NeedsRoot
@NeedsBrowser
class SmallLabIT {
    private static final Path PICTURES = Path.of("target/screenshots");

    /** The cells that don't start where their column's header starts. */
    private static final String MISPLACED = """
        const heads = [...document.querySelectorAll('.gpu-list th')].map((head) => head.getBoundingClientRect().left);
        return [...document.querySelectorAll('.gpu-list td:not(.node-header, .c-reserve)')]
          .filter((cell) => cell.checkVisibility() && Math.abs(cell.getBoundingClientRect().left - heads[cell.cellIndex]) > 1)
          .map((cell) => cell.className);
        """;

    private static TestAccount account;

    @TempDir
    private Path folder;

    @BeforeAll
    static void makeAccount() throws Exception {
        account = MadeUpAccounts.add("corelink-host");
    }

    @AfterAll
    static void removeAccount() throws Exception {
        account.close();
    }

    private TestingConsole.Builder node(String name) throws IOException {
        Path directory = Files.createDirectory(folder.resolve(name));
        return TestingConsole.builder(directory)
                .name(name)
                .defaultGossip()
                .set("CORELINK_GOSSIP_MODE", "sealed")
                .set("CORELINK_GOSSIP_KEYS", TestKeys.in(directory, 1).toString());
    }

    private static TestingConsole start(TestingConsole.Builder builder, FakeNode gpus) throws Exception {
        TestingConsole console = builder.build();
        console.nvidiaSmi().set("machine", gpus.toTables());
        return console.start();
    }

    private TestingConsole startOn(TestNetwork network, String name) throws Exception {
        TestNetwork.Host host = network.addHost(name);
        host.plugIn();
        return start(node(name).prefix(host.prefix()), unused(2));
    }

    private static FakeNode unused(int count) {
        FakeNode node = FakeNode.dataCentre(count);
        for (int gpu = 0; gpu < count; gpu++) {
            node.set(gpu, "util.gpu", 0).set(gpu, "memory.used", 0);
            node.set(gpu, "processes", 0).remove(gpu, "process.0");
        }
        return node;
    }

    /** The text of a GPU's cell. Rows count from 0 across all nodes. */
    private static String cell(TestBrowser browser, int row, String column) {
        return browser.texts(".gpu-list td.c-" + column).get(row);
    }

    @Test
    void tableFollowsNodesJobsAndReservationsWithoutAReload() throws Exception {
        try (TestNetwork network = TestNetwork.create();
                TestingConsole ws1 = start(node("ws1").set("CORELINK_GOSSIP_INTERFACES", cable(network)), unused(8));
                TestBrowser browser = new TestBrowser(ws1.port())) {
            browser.signIn("", account);
            checkSingleNode(browser);
            browser.run("window.isSamePage = true");
            try (TestingConsole ws2 = startOn(network, "ws2");
                    TestingConsole _ = startOn(network, "ws3")) {
                browser.await("all GPUs", () -> browser.all(".gpu-list tr.free").size() == 12);
                assertThat(browser.texts(".node-header [data-cell=node]")).containsExactly("ws1", "ws2", "ws3");
                assertThat(browser.find(".host").isDisplayed()).as("charts").isFalse();
                followJob(browser, ws2);
                assertThat(browser.run("return window.isSamePage")).isEqualTo(true);
                assertThat(browser.complaints()).isEmpty();
            }
        }
    }

    private static String cable(TestNetwork network) throws IOException {
        return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(network.address()))
                .getName();
    }

    private static void checkSingleNode(TestBrowser browser) throws IOException {
        browser.await("eight free GPUs", () -> browser.all(".gpu-list tr.free").size() == 8);
        browser.await(
                "their charts", () -> browser.all("figure[data-gpu] canvas").size() == 8);
        assertThat(browser.run("return document.querySelector('.gpu-list').getBoundingClientRect().bottom < 900"))
                .isEqualTo(true);
        assertThat(browser.find("main").getText())
                .as("what only matters with other nodes")
                .doesNotContain("No heartbeats", "nodes online", "Map", "corelink invite");
        checkLooks(browser, "host");
    }

    /** GPU 1 of ws2 is the tenth row. */
    private static void followJob(TestBrowser browser, TestingConsole ws2) throws Exception {
        Process job = new ProcessBuilder("bash", "-c", "exec -a train.py sleep 600").start();
        try {
            FakeNode busy = unused(2).set(1, "util.gpu", 97).set(1, "memory.used", 19_503_513_600L);
            busy.set(1, "processes", 1).set(1, "process.0", job.pid() + " C 19084083200");
            ws2.nvidiaSmi().set("machine", busy.toTables());
            browser.await("the job", () -> cell(browser, 9, "run").equals("train.py (ws2/1)"));
            assertThat(cell(browser, 9, "util")).isEqualTo("97%");
            assertThat(cell(browser, 9, "user")).isEqualTo("root");
            assertThat(cell(browser, 9, "when")).matches("running for (< )?\\d min");
            assertThat(browser.all(".gpu-list td .reserve[data-gpu]").get(9).isDisplayed())
                    .isFalse();
            browser.await(
                    "the total", () -> browser.texts("[data-figure=running]").equals(List.of("1")));
            reserveBusyGpuForTomorrow(browser);
            checkLooks(browser, "lab");
        } finally {
            job.destroy();
        }
        ws2.nvidiaSmi().set("machine", unused(2).toTables());
        browser.await("the job's end", () -> cell(browser, 9, "run").isEmpty());
        assertThat(cell(browser, 9, "when")).startsWith("reserved for " + account.name() + " from");
    }

    private static void reserveBusyGpuForTomorrow(TestBrowser browser) throws IOException {
        browser.all(".node-header .reserve").get(1).click();
        assertThat(browser.texts("#reserve fieldset label")).containsExactly("GPU 0 free", "GPU 1 root");
        browser.click("#reserve [name=gpu][value='1']");
        browser.find("#reserve [name=until]").sendKeys("tomorrow 9:00 to tomorrow 18:00");
        browser.await(
                "nine hours", () -> browser.find("#reserve output").getText().endsWith(", 9 h"));
        browser.click("#reserve [name=firm]");
        browser.picture(PICTURES.resolve("reserve-firm.png"));
        browser.click("#reserve [type=submit]");
        browser.await("the warning", () -> browser.find("#reserved").getText().contains("Still in use by root"));
        browser.click("#reserved .close");
        browser.await("its start", () -> cell(browser, 9, "when").matches(".* min, reserved for .*09:00 \\(firm\\)"));
    }

    private static void checkLooks(TestBrowser browser, String name) throws IOException {
        for (String theme : List.of("light", "dark")) {
            browser.theme(theme);
            browser.picture(PICTURES.resolve(name + "-" + theme + ".png"));
            assertThat(Axe.fetched().findings(browser)).isEmpty();
        }
        for (int width : List.of(390, 768, 1280, 1440)) {
            browser.size(width, 900);
            assertThat(browser.run("return document.documentElement.scrollWidth <= innerWidth"))
                    .isEqualTo(true);
            assertThat(browser.run(MISPLACED)).as("%d pixels", width).isEqualTo(List.of());
        }
    }

    /** A test host with a GPU lacks only the program that reads it. */
    @Test
    void hostWithoutGpuSaysWhatItIsGoodFor() throws Exception {
        try (TestingConsole console =
                TestingConsole.builder(folder).set("PATH", "/usr/sbin:/sbin").start()) {
            int port = console.port();
            try (TestBrowser browser = new TestBrowser(port)) {
                browser.signIn("", account);
                browser.await(
                        "the reason",
                        () -> browser.texts(".no-gpu h2").stream()
                                .anyMatch(text ->
                                        text.matches("No GPUs found on this node|The GPU driver isn't responding")));
                assertThat(browser.texts(".no-gpu p")).noneMatch(String::isEmpty);
            }
        }
    }

    @Test
    void plainHttpAndSavedUrlsLeadToTheTable() throws Exception {
        try (TestingConsole console = TestingConsole.builder(folder).start()) {
            int port = console.port();
            try (TestBrowser browser = new TestBrowser(port)) {
                browser.signIn("?view=nodes&open=-&sort=-free", account);
                browser.await("the table", () -> browser.is("table.gpu-list"));
                browser.driver().get("http://localhost:" + port + "/?from=-7d&metric=temp");
                browser.await("the charts", () -> browser.is("#metric [value=temp]:checked"));
                assertThat(browser.texts(".periods [aria-current=true]")).containsExactly("7 d");
            }
        }
    }
}
