package org.corelink.feature.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.corelink.server.TestBrowser;
import org.corelink.testing.NeedsBrowser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual in a browser. */
@NeedsBrowser
class ManualIT extends SharedConsole {
    @ParameterizedTest
    @CsvSource({
        "cluster.html#Take_free_GPUs, jobs.html#Run_a_job, #Run_a_job",
        "console.html#Search, query.html, h1",
        "jobs.html#Exit_codes, queue.html#Exit_codes, #Exit_codes",
        "job-tracking.html#job-states, job-tracking.html#job-states, :target + #Job_states",
        "cluster.html#Turn_on_encryption, encryption.html#Turn_on_encryption, #Turn_on_encryption",
        "cluster.html#Run_setup, cluster.html#Run_setup, #Run_setup",
        "hacking.html, contributing.html, #Build"
    })
    void urlOfAnEarlierManualLeadsToTheSection(String old, String current, String heading) throws Exception {
        TestBrowser browser = SharedUser.browser();
        browser.open("about.xhtml");
        browser.open("docs/" + old);
        browser.await(current, () -> browser.place().equals("/docs/" + current) && browser.is("article " + heading));
    }

    @Test
    void longPageListsItsSections() throws Exception {
        TestBrowser browser = SharedUser.browser();
        browser.open("docs/jobs.html");
        assertThat(browser.texts(".manual nav a"))
                .containsAll(browser.texts("article h2"))
                .contains("Run a job");
        assertThat(browser.texts("article").getFirst()).doesNotContain("MACRO");
        browser.picture(Path.of("target/screenshots/manual-jobs.png"));
    }
}
