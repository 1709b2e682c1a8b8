package org.corelink.feature.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.corelink.feature.manual.ManualSearch.FoundSection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualSearchTest {
    private static final ManualSearch MANUAL = ManualSearch.of(Map.of("install", """
        # Install

        Start CoreLink on each host.

        ## Upgrade

        A restart of the service is enough. No host is restarted.
        """, "problems", """
        # Problems

        ## Restart nodes

        All hosts have users.

        This [command](reference.md#Commands) waits until a restart of this host is **safe**: `corelink --may-restart`
        """));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        why is my training stuck | guide.html#Stalled_jobs
        stands still             | guide.html#Stalled_jobs
        sealed                   | guide.html#Encryption
        encrypted                | guide.html#Encryption
        line                     | guide.html#Run_a_job
        queued                   | guide.html#Run_a_job
        give back                | guide.html#Reservations
        mail                     | guide.html#Notifications
        """)
    void oldAndNewWordsFindTheGuideBeforeTheChangelog(String question, String address) {
        ManualSearch manual = ManualSearch.of(Map.of("guide", """
            # Guide
            ## Stalled jobs
            One GPU holds up the others.
            ## Encryption
            Protects cluster traffic.
            ## Run a job
            It waits in a queue.
            ## Reservations
            Release them early.
            ## Notifications
            By email.
            """, "changelog", """
            # Changelog
            ## Stalled training jobs, encryption, queue, release, email
            Stalled training jobs, encryption, queue, release, email.
            """));
        List<FoundSection> found = manual.find(question);
        assertThat(found.getFirst().address()).isEqualTo(address);
        assertThat(found.getLast().isBackground()).isTrue();
    }

    @Test
    void userGuideComesBeforeReferencePages() {
        ManualSearch manual = ManualSearch.of(Map.of(
                "api", "# API\n## Packets\nA queue, and another queue.",
                "cluster", "# Cluster\n## Jobs\nThey run.\n### Waiting\nThey wait in a queue."));
        assertThat(manual.find("queue"))
                .extracting(FoundSection::address)
                .containsExactly("cluster.html#Waiting", "api.html#Packets");
    }

    @Test
    void snippetShowsTheMatchInALongParagraph() {
        String filler = "Some other words. ".repeat(20);
        ManualSearch manual = ManualSearch.of(Map.of("guide", "# Guide\n" + filler + "Then wake it. " + filler));
        assertThat(manual.find("wake").getFirst().text())
                .matches("…(Some|other|words).* Then wake it\\. .*(Some|other|words\\.)…")
                .hasSizeLessThan(170);
    }

    @Test
    void snippetHasNoLinkTargets() {
        ManualSearch manual = ManualSearch.of(
                Map.of("guide", "# Guide\n\n| a | b |\n|---|---|\n| [`run`](cluster.md#Run) | waits in a queue |"));
        assertThat(manual.find("queue").getFirst().text()).isEqualTo("\"run\" · waits in a queue");
    }

    @Test
    void snippetIsNeverAnImage() {
        ManualSearch manual = ManualSearch.of(Map.of("guide", "# Guide\n\n![A queue](queue.webp)\n\nJobs queue."));
        assertThat(manual.find("queue").getFirst().text()).isEqualTo("Jobs queue.");
    }

    @Test
    void rareWordsAndHeadingsDecide() {
        assertThat(MANUAL.find("how to restart a host safely?"))
                .hasSize(3)
                .startsWith(new FoundSection(
                        "problems.html#Restart_nodes",
                        "Problems › Restart nodes",
                        "This command waits until a restart of this host is safe: \"corelink --may-restart\""))
                .endsWith(new FoundSection("install.html", "Install", "Start CoreLink on each host."));
        assertThat(MANUAL.find("printer")).isEmpty();
        assertThat(MANUAL.find("")).isEmpty();
    }
}
