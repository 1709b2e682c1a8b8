package org.corelink.feature.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.cluster.fit.ContextLength;
import org.corelink.cluster.fit.ModelName;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

class FitPageIT extends SharedConsole {
    private static String page(String model, String context) throws Exception {
        var response = SharedUser.client()
                .get("models?fit=" + URLEncoder.encode(model, StandardCharsets.UTF_8) + "&context=" + context);
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }

    @Test
    void thePageShowsTheEstimateOfTheCommandLine() throws Exception {
        ModelSize size = ModelName.estimate("llama3.2:3b")
                .getFirst()
                .with(ContextLength.parse("32k").orElseThrow());
        eventually(() -> assertThat(page("llama3.2:3b", "32k"))
                .contains(size.summary(), "class=\"rooms\"", "guessed: Ollama usually uses Q4_K_M"));
        assertThat(page("9000b", "")).contains("No node is large enough", "That fits nowhere.");
    }

    @Test
    void incompleteInputGetsAQuestion() throws Exception {
        assertThat(page("", "")).contains("Which node can run").doesNotContain("role=\"alert\"");
        assertThat(page("<b>llama", "")).contains("How many parameters").doesNotContain("<b>llama");
        assertThat(page("70b", "long")).contains("must be a number of tokens").doesNotContain("Needs about");
        assertThat(page("7b".repeat(200), "")).contains("at most 300 characters");
    }

    @Test
    void aPathRevealsNothingAboutFiles(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("llama-8b.gguf"), "GGUF");
        for (Path path : new Path[] {file, file.resolveSibling("missing-8b.gguf")}) {
            assertThat(page(path.toString(), "")).contains("not paths").doesNotContain("Needs about");
        }
    }

    @Test
    @NeedsBrowser
    void aSearchForASizeLeadsToTheAnswer() throws Exception {
        TestBrowser browser = SharedUser.browser();
        browser.open("cluster.xhtml");
        browser.find("#q").sendKeys("70b");
        eventually(() -> assertThat(browser.texts("#fit-offer")).containsExactly("Which node can run 70b?"));
        browser.picture(Path.of("target/screenshots/fit-offer.png"));
        browser.leave(() -> browser.click("#fit-offer"));
        assertThat(browser.texts(".fit .alternative")).hasSize(2);
        browser.picture(Path.of("target/screenshots/fit-range.png"));
        browser.find("#fit-model").clear();
        browser.leave(() -> browser.find("#fit-model").sendKeys("qwen3:14b", Keys.ENTER));
        assertThat(browser.texts(".fit .rooms li")).isNotEmpty();
        browser.size(390, 844);
        browser.picture(Path.of("target/screenshots/fit-phone.png"));
        assertThat(browser.run("return document.documentElement.scrollWidth <= innerWidth"))
                .isEqualTo(true);
        assertThat(browser.complaints()).isEmpty();
    }
}
