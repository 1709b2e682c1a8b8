package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestAccount;
import org.corelink.server.TestBrowser;
import org.corelink.server.TestKeys;
import org.corelink.server.TestingConsole;
import org.corelink.shared.PrintableText;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Nodes on the LAN that say scripts in every field that holds text: pages show them literally, and run none. */
@NeedsBrowser
class HostileTextIT {
    /** As many nodes at once as one page of the table shows. */
    private static final int NODES = 125;

    /** Of versions, and of the values of labels. */
    private static final int MAX_VERSION = 32;

    private static final int MAX_INTERFACE = 15;

    /** As many texts as fit into one URL. */
    private static final int TEXTS_PER_URL = 25;

    private static final String VERSION = "[data-cell=version]";
    private static final String LABEL = "[data-cell=label]";

    /**
     * A page that shows published data.
     *
     * @param path where it is
     * @param cells CSS selectors: each of them must show every text
     * @param next CSS selector of the link to where more of them are
     */
    private record Page(String path, List<String> cells, String next) {}

    /** Without an order, nodes with equal problems are one row. */
    private static final String EACH_NODE = "cluster.xhtml?view=nodes&sort=-node";

    /** A new page with published data needs a line here. */
    private static final List<Page> PAGES = List.of(
            new Page(
                    "cluster.xhtml?sort=-node&size=250&cols=node,state,model,version,label",
                    List.of("[data-cell=node]", "[data-cell=model]", "[data-cell=state]", VERSION, LABEL),
                    ".none"),
            new Page(EACH_NODE, List.of("[data-cell=node]", "[data-cell=model]"), ".none"),
            new Page("cluster.xhtml", List.of(), ".none"),
            new Page("machine.xhtml?id=00000bad00000001", List.of("main"), ".none"),
            new Page("alerts", List.of(".now .where a"), ".none"),
            new Page("alerts?view=history", List.of(), ".none"));

    private static final Page EVENTS =
            new Page("events.xhtml?kind=", List.of(".events .name"), ".slice a[href*=before]");

    @TempDir
    private Path folder;

    private long sequence = System.currentTimeMillis() / 1_000;

    @Test
    void fiveHundredScriptsInEachFieldAreShownLiterally() throws Exception {
        List<String> texts = HostileTexts.all();
        assertThat(texts).hasSize(500).doesNotHaveDuplicates().allMatch(NodeId::isValid);
        try (TestAccount account = MadeUpAccounts.add("corelink-hostile");
                TestingConsole console = TestingConsole.builder(folder).start();
                TestBrowser browser = new TestBrowser(console.port())) {
            browser.signIn("cluster.xhtml", account);
            for (int from = 0; from < texts.size(); from += NODES) {
                List<String> some = texts.subList(from, from + NODES);
                shout(console, some);
                awaitHeard(browser, some);
                for (Page page : PAGES) {
                    check(browser, page, some);
                }
                checkEvents(browser, some);
            }
            for (int from = 0; from < texts.size(); from += TEXTS_PER_URL) {
                jobPageShows(browser, String.join(" ", texts.subList(from, from + TEXTS_PER_URL)));
            }
        }
    }

    /** Only encrypted nodes publish jobs, so these are real processes of the server's own node. A file name has no slash. */
    @Test
    void jobsTabShowsScriptNamesLiterally() throws Exception {
        List<String> names = List.of(
                "\"><svg onload=pwned=1>.py",
                "'><img src onerror=pwned=1>.py",
                "<script>pwned=1;<b>.py",
                "\" onmouseover=\"pwned=1.py",
                "#{facesContext}${7*7}.py",
                "&lt;b&gt;&amp;%3C.py",
                "`${pwned=1}`{0}''.py",
                "]]><x><!--.py");
        List<Process> jobs = new ArrayList<>();
        try (TestAccount account = MadeUpAccounts.add("corelink-hostile");
                TestingConsole console = TestingConsole.builder(folder)
                        .set("CORELINK_GOSSIP_MODE", "sealed")
                        .set("CORELINK_GOSSIP_KEYS", TestKeys.in(folder, 1).toString())
                        .start();
                TestBrowser browser = new TestBrowser(console.port())) {
            browser.signIn("jobs", account);
            FakeNode node = FakeNode.dataCentre(names.size());
            for (String name : names) {
                Files.writeString(folder.resolve(name), "read line");
                jobs.add(new ProcessBuilder(
                                "setsid",
                                "bash",
                                "-c",
                                "exec -a python sh \"$0\"",
                                folder.resolve(name).toString())
                        .start());
                node.set(jobs.size() - 1, "process.0", jobs.getLast().pid() + " C 2147483648");
            }
            console.nvidiaSmi().set("machine", node.toTables());
            eventually(() ->
                    assertThat(browser.texts(".job-link")).as("pushed rows").containsAll(names));
            nothingHasRun(browser);
            for (String name : names) {
                check(browser, new Page("jobs", List.of(".job-link"), ".none"), names);
                browser.leave(() -> browser.run(
                        "[...document.querySelectorAll('.job-link')].find((link) => link.textContent ==="
                                + " arguments[0]).click()",
                        name));
                assertThat(browser.texts(".run h1")).containsExactly(name);
                nothingHasRun(browser);
            }
            String search = String.join(" ", names.subList(0, 4));
            browser.open("jobs?q=" + URLEncoder.encode(search, StandardCharsets.UTF_8));
            assertThat(browser.run("return document.querySelector('main input[name=q]').value"))
                    .isEqualTo(search);
            nothingHasRun(browser);
        } finally {
            jobs.forEach(Process::destroyForcibly);
        }
    }

    private static void check(TestBrowser browser, Page page, List<String> texts) {
        browser.open(page.path());
        for (String cell : page.cells()) {
            browser.await(page.path() + " to show all in " + cell, () -> shows(browser, page, cell, texts));
        }
        nothingHasRun(browser);
    }

    /** A node with a new name counts as new if the server has forgotten it in the meantime. */
    private static void checkEvents(TestBrowser browser, List<String> texts) {
        eventually(() -> {
            List<String> shown = new ArrayList<>();
            for (String kind : List.of("joined", "renamed")) {
                browser.open(EVENTS.path() + kind);
                shown.addAll(shown(browser, EVENTS, EVENTS.cells().getFirst()));
                nothingHasRun(browser);
            }
            assertThat(texts).allMatch(text -> shown.stream().anyMatch(one -> one.contains(text)));
        });
    }

    /** The job page takes the names of the user and the program from its URL. */
    private static void jobPageShows(TestBrowser browser, String program) {
        String encoded = URLEncoder.encode(program, StandardCharsets.UTF_8);
        browser.open("run?user=" + encoded + "&program=" + encoded);
        assertThat(browser.texts(".run h1")).containsExactly(program);
        nothingHasRun(browser);
    }

    /** On the open page, because live updates are as dangerous as rendered text. */
    private static void awaitHeard(TestBrowser browser, List<String> texts) {
        browser.open(EACH_NODE);
        browser.await("a live connection", () -> browser.is("#connection[data-state=live]"));
        browser.await(
                "them on the page",
                () -> browser.texts("[data-cell=node]").stream().anyMatch(texts::contains));
        nothingHasRun(browser);
    }

    private static List<String> shown(TestBrowser browser, Page page, String cell) {
        String here = browser.place();
        List<String> shown = new ArrayList<>(browser.texts(cell));
        for (String more = more(browser, page); !more.isEmpty(); more = more(browser, page)) {
            browser.open(more);
            shown.addAll(browser.texts(cell));
        }
        if (!browser.place().equals(here)) {
            browser.open(here.substring(1));
        }
        return shown;
    }

    private static boolean shows(TestBrowser browser, Page page, String cell, List<String> texts) {
        List<String> shown = shown(browser, page, cell);
        // A node says one of them.
        List<String> expected = page.path().startsWith("machine") ? texts.subList(1, 2) : texts;
        return expected.stream()
                .map(text -> cell.equals(VERSION) || cell.equals(LABEL) ? version(text) : text)
                .allMatch(text -> shown.stream().anyMatch(one -> one.contains(text)));
    }

    /** Where more of them are; empty if there is no more. */
    private static String more(TestBrowser browser, Page page) {
        return String.valueOf(
                browser.run("return document.querySelector(arguments[0])?.getAttribute('href') ?? ''", page.next()));
    }

    private static void nothingHasRun(TestBrowser browser) {
        assertThat(browser.run("return window.pwned")).isNull();
        assertThat(browser.run("""
            return document.querySelectorAll('main :is(img, iframe, object, style, base, meta, b, x, [onload],'
                + ' [onerror], [onmouseover], [href*="//x.example"], [href^="javascript:"])').length
            """)).isEqualTo(0L);
        assertThat(browser.complaints()).isEmpty();
    }

    private static String version(String text) {
        return PrintableText.cut(text, MAX_VERSION);
    }

    /** Each text by a node of its own, in every field. The nodes are the same each time, under other names. */
    private void shout(TestingConsole console, List<String> texts) throws IOException {
        sequence++;
        try (DatagramSocket socket =
                new DatagramSocket(new InetSocketAddress(InetAddress.ofLiteral("127.88.1.1"), 0))) {
            socket.setOption(StandardSocketOptions.IP_MULTICAST_IF, NetworkInterface.getByName("lo"));
            InetAddress group = InetAddress.getByName(GossipConfig.GROUP);
            for (int i = 0; i < texts.size(); i++) {
                byte[] bytes = heartbeat(i, texts.get(i)).getBytes(StandardCharsets.UTF_8);
                socket.send(new DatagramPacket(bytes, bytes.length, group, console.gossipPort()));
            }
        }
    }

    private String heartbeat(int node, String text) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("type", "heartbeat")
                .put("node_id", text)
                .put("timestamp", "23NOV26 14:03:59utc")
                .put("seq", sequence)
                .put("epoch", sequence)
                .put("id", String.format("%016x", 0xbad_0000_0000L + node))
                .put("inc", sequence * 1_000)
                .put("boot", 77)
                .put("f", 1)
                .put("net_kbps", 1.5)
                .put("link_speed", 1_000)
                .put("link_speed_max", 10_000)
                .put("ntp_drift", 0.002)
                .put("v", version(text))
                .put("nogpu", text)
                .put("clk", text)
                .put("krn", text)
                .put("err", text);
        json.putArray("src").add(PrintableText.cut(text, MAX_INTERFACE)).add(text);
        json.putArray("gpus").addObject().put("id", 0).put("model", text).put("limit", "4.0 x 16");
        json.putArray("labels").add("note=" + version(text));
        json.putArray("driver").add(text);
        for (String column : List.of("util", "mem", "temp", "power")) {
            json.putArray(column).add(63);
        }
        return json.toString();
    }
}
