package org.corelink.ui.page.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.corelink.server.ConsoleClient;
import org.corelink.server.ConsoleSnapshot;
import org.corelink.server.LoopbackNeighbour;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.corelink.ui.page.Axe;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The page of one node in a real Chromium. */
@NeedsBrowser
public class NodePageIT extends SharedConsole {
    /** A time of the last hour. Soon after midnight, a day stands before it. */
    public static final String TIME = "([A-Z][a-z]+ \\d+ ?)?\\d\\d:\\d\\d(:\\d\\d)?";

    private static final Path PICTURES = Path.of("target", "screenshots");
    private static Axe axe;

    private final TestBrowser browser = SharedUser.browser();
    private final ConsoleClient client = SharedUser.client();

    @BeforeAll
    static void prepare() throws Exception {
        axe = Axe.fetched();
    }

    /** The id of a node, once it is heard. */
    private String idOf(String name) {
        String[] id = {name};
        browser.await(name, () -> {
            id[0] = snapshot().id(name);
            return !id[0].equals(name);
        });
        return id[0];
    }

    private ConsoleSnapshot snapshot() {
        try {
            return ConsoleSnapshot.parse(client.get("live/snapshot").body());
        } catch (IOException e) {
            throw new AssertionError("the console does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private void openNode(String name) {
        browser.open("machine.xhtml?id=" + idOf(name));
    }

    private String text(String css) {
        List<String> found = browser.texts(css);
        return found.isEmpty() ? "" : found.getFirst().replaceAll("\\s+", " ");
    }

    /** A value of the page by its label, in the section whose heading starts with {@code heading}. */
    private String value(String heading, String label) {
        return Objects.requireNonNull(browser.run("""
            const text = (node) => node.textContent.trim().replace(/\\s+/g, ' ');
            const section = [...document.querySelectorAll('.card, .whole .card > section')]
              .find((each) => text(each.querySelector('h3, h4')).startsWith(arguments[0]));
            const row = [...(section?.querySelectorAll('dl > div') ?? [])]
              .find((each) => text(each.querySelector('dt')) === arguments[1]);
            return row ? text(row.querySelector('dd')) : ''\
            """, heading, label)).toString();
    }

    private void picture(String name, int width, int height) throws IOException {
        browser.size(width, height);
        // The plots follow the width in a later frame.
        browser.await("plots as wide as their places", () -> Boolean.TRUE.equals(browser.run("""
            return [...document.querySelectorAll('figure > div')].every((place) =>
              !place.firstElementChild || Math.abs(place.firstElementChild.offsetWidth - place.clientWidth) < 2)\
            """)));
        browser.picture(PICTURES.resolve(name + ".png"));
    }

    @Test
    void nodeShowsAllThatIsKnownOfItAndStaysFresh() throws Exception {
        console().nvidiaSmi().set("mode", "ok");
        console().nvidiaSmi().set("count", "1");
        console().nvidiaSmi().set("0.utilization.gpu", "11");
        openNode("console-under-test");
        browser.await("the reading", () -> value("GPU 0", "Utilization").startsWith("11%"));
        eventually(() -> {
            assertThat(value("GPU 0", "UUID")).isEqualTo("GPU-00000000-0000-4000-8000-000000000000");
            assertThat(value("GPU source", "Source")).isEqualTo("nvidia-smi");
            assertThat(value("GPU source", "Why this source")).isNotBlank();
            assertThat(value("System", "Kernel"))
                    .isEqualTo(Files.readString(Path.of("/proc/sys/kernel/osrelease"))
                            .strip());
            assertThat(value("System", "Boot ID"))
                    .isEqualTo(Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
                            .strip());
            assertThat(value("CoreLink", "Open files")).matches("\\d+");
        });
        assertThat(text("#node .tag")).isEqualTo("this node");
        browser.run("window.notReloaded = true");
        browser.find(".gpu-row button").sendKeys(Keys.ENTER);

        console().nvidiaSmi().set("0.utilization.gpu", "87");
        browser.await("the new reading", () -> value("GPU 0", "Utilization").startsWith("87%"));
        assertThat(kept()).isEqualTo("not reloaded true, open true true, focused BUTTON");
        console().nvidiaSmi().set("count", "2");
        browser.await("a second GPU", () -> value("GPU 1", "Utilization").endsWith("%"));
        assertThat(kept()).isEqualTo("not reloaded true, open true true, focused BUTTON");
        browser.find(".gpu-row .use").click();
        browser.await("no details", () -> !browser.find(".gpu-details").isDisplayed());
        assertThat(browser.complaints()).isEmpty();
    }

    /** The actions of a user on the page, in words that explain a failure. */
    private String kept() {
        return Objects.requireNonNull(browser.run("""
            return `not reloaded ${window.notReloaded}, open ${!document.querySelector('.gpu-details').hidden} `
              + `${document.querySelector('.gpu-row button').ariaExpanded}, focused ${document.activeElement.tagName}`\
            """)).toString();
    }

    @Test
    void valuesTurnGreyWithoutConnectionAndComeBack() {
        openNode("sim-001");
        browser.run("window.connected = window.fetch; window.fetch = () => Promise.reject(new TypeError('offline'))");
        refresh();
        browser.await(
                "old values", () -> text("#connection").matches("disconnected, last update \\d\\d:\\d\\d:\\d\\d"));
        assertThat(browser.find("#node").getCssValue("filter")).contains("grayscale");
        assertThat(axe.findings(browser)).isEmpty();
        browser.run("window.fetch = window.connected");
        refresh();
        browser.await("new values", () -> text("#connection").equals("live"));
        assertThat(browser.find("#node").getCssValue("filter")).isEqualTo("none");
    }

    /** As the page does every few seconds. */
    private void refresh() {
        browser.run("document.dispatchEvent(new CustomEvent('corelink:reserved', { detail: { gpus: [], state: 'done' }"
                + " }))");
    }

    @Test
    void stripsShowTheLastHourAndItsMoments() throws Exception {
        openNode("sim-001");
        browser.await("the time axis", () -> browser.is("#time-axis span"));
        assertThat(browser.all(".strip canvas")).as("8 GPUs, CPU and RAM").hasSize(10);
        WebElement slider = browser.find("[data-history-slider]");
        slider.sendKeys(Keys.HOME);
        assertThat(text("[data-history-time]"))
                .as("stored minutes, until the console has run for an hour")
                .matches(TIME);
        assertThat(text("[data-gpu='0'] .util")).matches("\\d+%");
        slider.sendKeys(Keys.END);
        assertThat(text("[data-history-time]")).as("the newest again").isEmpty();
        assertThat(text("[data-gpu='0'] .util")).matches("\\d+%");
        browser.find("[data-gpu='3'] button").sendKeys(Keys.ENTER);
        browser.await("a plot", () -> browser.is("#plot-3 canvas"));
        assertThat(text("#plot-3 small")).matches("min \\d+ · avg \\d+ · max \\d+%");
        browser.run("document.querySelector('#metric [value=power]').click()");
        eventually(() -> assertThat(text("#plot-3 small")).matches("min \\d+ · avg \\d+ · max \\d+ W"));
        assertThat(address()).endsWith("&gpu=3&metric=power");
        checkLooks();
    }

    private void checkLooks() throws Exception {
        assertThat(text("#node .facts")).contains("simulated");
        assertThat(text("#node a.tag")).startsWith("rack=r");
        browser.await("a live badge", () -> text("#connection").equals("live"));
        picture("node", 1_680, 2_600);
        picture("node-narrow", 375, 5_200);
        browser.run("document.querySelectorAll('.whole details').forEach((each) => each.open = true)");
        browser.theme("light");
        picture("node-light", 1_680, 2_600);
        assertThat(axe.findings(browser)).isEmpty();
        browser.theme("dark");
        assertThat(axe.findings(browser)).isEmpty();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void nodeWithoutGpusHasStripsOfCpuAndRam() {
        openNode("sim-003");
        browser.await("the time axis", () -> browser.is("#time-axis span"));
        assertThat(browser.texts(".gpu-row th")).containsExactly("CPU", "RAM");
        eventually(() -> {
            assertThat(text(".problems .bad strong")).isNotEmpty();
            assertThat(text(".problems .cause")).contains("nvidia-smi");
        });
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void periodIsInTheAddressAndComesBackWithIt() {
        openNode("sim-001");
        browser.await("the last hour", () -> text("#time-axis").matches(TIME + ".*"));
        assertThat(text(".periods [aria-current=true]")).isEqualTo("1 h");
        String lastHour = address();
        browser.run("[...document.querySelectorAll('.periods a')].find((a) => a.textContent === '7 d').click()");
        assertThat(address()).isEqualTo(lastHour + "&from=-7d");
        assertThat(text(".periods [aria-current=true]")).isEqualTo("7 d");
        browser.await("days", () -> text("#time-axis").matches("[A-Z][a-z]{2} \\d+.*"));
        browser.run("history.back()");
        browser.await("the last hour", () -> text("#time-axis").matches(TIME + ".*"));
        assertThat(address()).isEqualTo(lastHour);
        assertThat(text(".periods [aria-current=true]")).isEqualTo("1 h");
        assertThat(browser.complaints()).isEmpty();
    }

    private String address() {
        return Objects.requireNonNull(browser.run("return location.href")).toString();
    }

    @Test
    void browserShowsInstantsInTextsAsTheServerDoes() {
        browser.open("events.xhtml");
        String zone = String.valueOf(browser.run("return Intl.DateTimeFormat().resolvedOptions().timeZone"));
        String time = DateTimeFormatter.ofPattern("MMM d HH:mm", Locale.ENGLISH)
                .format(Instant.parse("2026-01-02T03:04:00Z").atZone(ZoneId.of(zone)));
        assertThat(browser.runAsync("""
            const done = arguments[0];
            const events = document.querySelector('script[src$="events.js"]').src;
            import(events.replace('events.js', 'time.js'))
              .then(({ localise }) => done(localise('down since 2026-01-02T03:04Z, not 2026-13-40T99:99Z')));
            """)).isEqualTo("down since " + time + ", not 2026-13-40T99:99Z");
    }

    @Test
    void timesAreInTheZoneOfTheBrowser() {
        browser.open("events.xhtml");
        assertThat(browser.run("return document.cookie.includes("
                        + "`corelink-zone=${Intl.DateTimeFormat().resolvedOptions().timeZone}`)"))
                .isEqualTo(true);
        browser.run("document.cookie = 'corelink-zone=Asia/Tokyo; Path=/; Secure'");
        browser.find("[name=from]").sendKeys("2026-01-01 09:00");
        browser.run("document.querySelector('[name=zone]').value = 'Asia/Tokyo'");
        browser.leave(() -> browser.find(".filter button").click());
        browser.await("the time in UTC", () -> browser.place().equals("/alerts?view=all&from=2026-01-01T00%3A00Z"));
        assertThat(text(".events th")).isEqualTo("Time (Asia/Tokyo)");
        assertThat(browser.find("[name=from]").getDomProperty("value")).isEqualTo("2026-01-01 09:00");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void silentNodeKeepsItsLastValuesUnderTheirAge() throws Exception {
        LoopbackNeighbour.crash(console().gossipPort(), "blade-crashed", 9);
        openNode("blade-crashed");
        browser.await("down", () -> text(".node-head .state").matches("(?s)offline since .* – its port is closed.*"));
        eventually(() -> {
            assertThat(value("GPU 0", "Utilization")).startsWith("63%");
            assertThat(text(".node-head .warning"))
                    .matches("Showing the last known values\\. Time since the last heartbeat: \\d+ (s|min)");
        });
        assertThat(text(".whole > .note")).startsWith("Some values show n/a");
        browser.await("its events", () -> text(".events tbody").contains("its port is closed"));
        picture("node-down", 1_280, 1_500);
    }

    @Test
    void unknownNodeIsAClearPageWithItsStatus() throws Exception {
        for (String query : List.of("?id=nobody", "", "?id=" + "x".repeat(200), "?id=%01")) {
            HttpResponse<String> answer = client.get("machine.xhtml" + query);
            assertThat(answer.statusCode()).as(query).isEqualTo(404);
            assertThat(answer.body()).as(query).contains("Node not found", "are removed", "Back to the dashboard");
        }
        assertThat(client.get("machine.xhtml?id=%3Cscript%3Ealert(1)%3C/script%3E")
                        .body())
                .contains("&lt;script&gt;alert(1)")
                .doesNotContain("<script>alert(1)");
        browser.open("machine.xhtml?id=nobody");
        assertThat(text("h1")).isEqualTo("Node not found");
        picture("node-unknown", 1_280, 700);
    }

    @Test
    void sparklineOfEachGpuIsDrawnInTheTable() throws Exception {
        browser.open("cluster.xhtml?view=gpus");
        browser.await("a line", () -> Boolean.TRUE.equals(browser.run("""
            const paths = [...document.querySelectorAll('svg[data-spark] path')];
            return paths.length > 0 && paths.some((path) => (path.getAttribute('d') ?? '').includes('L'))\
            """)));
        picture("sparklines", 1_680, 760);
        assertThat(browser.complaints()).isEmpty();
    }
}
