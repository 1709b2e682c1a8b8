package org.corelink.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.Keyboard;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.corelink.ui.page.node.NodePageIT;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** What people do on the page of a node and on that of incidents, each with a few keys. */
@NeedsBrowser
class NodeJobsIT extends SharedConsole {
    private final TestBrowser browser = SharedUser.browser();
    private final Keyboard keyboard = new Keyboard(browser);

    @AfterEach
    void nothingWentWrong() {
        assertThat(browser.complaints()).isEmpty();
    }

    /** From the list of nodes to the page of this one. */
    private void openNode(String name) {
        browser.open("cluster.xhtml");
        keyboard.press("/", name);
        browser.await(name, () -> browser.texts("#part [data-cell=node]").equals(List.of(name)));
        keyboard.press(Keys.ARROW_DOWN);
        keyboard.leave(Keys.ENTER);
        assertThat(text("#node h1")).isEqualTo(name);
    }

    private String text(String css) {
        List<String> found = browser.texts(css);
        return found.isEmpty() ? "" : found.getFirst().strip().replaceAll("\\s+", " ");
    }

    @Test
    void brokenNodeSaysItsCauseAndWhatToDo() {
        openNode("sim-003");
        assertThat(text(".problems .bad strong")).isEqualTo("GPU driver not responding");
        assertThat(text(".problems .next")).startsWith("Check the GPU driver on sim-003");
        assertThat(text(".problems .next code")).isEqualTo("nvidia-smi");
    }

    @Test
    void temperatureOfAnHourAgoIsInTheRowOfTheGpu() {
        openNode("sim-001");
        keyboard.tabTo("1 h");
        keyboard.press(Keys.ENTER);
        browser.await("the last hour", () -> text("#time-axis").matches(NodePageIT.TIME + ".*"));
        keyboard.tabTo("GPU 0");
        keyboard.press(Keys.HOME);
        assertThat(text("[data-gpu='0'] .temp")).matches("\\d+ °C");
        LocalTime then = LocalTime.parse(text("[data-history-time]").replaceFirst(".* ", ""));
        LocalTime now = LocalTime.parse(String.valueOf(browser.run("return new Date().toTimeString().slice(0, 8)")));
        assertThat(Math.floorMod(Duration.between(then, now).toMinutes(), 24 * 60))
                .isBetween(59, 61);
    }

    @Test
    void gpusAreReservedUntilATimeInTheirRow() throws IOException {
        console().nvidiaSmi().set("machine", FakeNode.dataCentre(2).toTables());
        openNode("console-under-test");
        browser.await("two GPUs", () -> browser.is("[data-gpu='1']"));
        keyboard.tabTo("Reserve…");
        keyboard.press(Keys.ENTER);
        keyboard.press(Keys.SPACE, Keys.TAB, Keys.SPACE, Keys.TAB, "tomorrow 18:00");
        browser.await(
                "the end as it was read", () -> text("#reserve output").matches("Until \\w+ \\d+ \\w+ 18:00, .+"));
        browser.picture(Path.of("target", "screenshots", "reserve.png"));
        keyboard.press(Keys.ENTER);
        for (int gpu : List.of(0, 1)) {
            browser.await(
                    "the reservation of GPU " + gpu,
                    () -> text("[data-gpu='" + gpu + "'] .reserved:not(.sending)")
                            .matches("⚑ " + SharedUser.account().name() + " until .* 18:00"));
        }
        assertThat(keyboard.focused()).as("focus after the dialog").isEqualTo("Reserve…");
        browser.find("#reservations button").click();
        browser.await("no reservation", () -> !browser.is("[data-gpu='1'] .reserved"));
    }

    @Test
    void redNodeOfLastNightIsExplained() {
        browser.open("incidents?text=sim-001");
        browser.await("the night", () -> text(".incidents").contains("sim-001 GPU 3"));
        keyboard.tabTo("sim-001 GPU 3");
        keyboard.leave(Keys.ENTER);
        browser.await("the GPU at that time", () -> browser.is("#plot-3 canvas"));
        assertThat(text("[data-history-time]")).isNotEmpty();
    }
}
