package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Names and texts of users are neither links nor mentions nor formats. */
class MarkupTest {
    private static final String OWN = "https://gpu_1.lab.example:8443/";

    private static String visible(String text) {
        return text.replace("\u2060", "");
    }

    @Test
    void ordinaryNamesStayAsTheyAre() {
        for (Markup markup : Markup.values()) {
            for (String name :
                    List.of("gpu-1.lab.example: GPU 3 lost", "gpu_node_1 at 12:30:45", "a - b, 95 °C (3 of 4)")) {
                assertThat(markup.format(name, OWN)).as("%s", markup).isEqualTo(name);
            }
        }
    }

    @Test
    void addressesOfUsersAreNoLinksAndThoseOfTheConsoleAre() {
        String text = "http://evil.example/x: lost\n  " + OWN + "machine.xhtml?id=0a_b*c\nwww.evil.example mailto:a";
        for (Markup markup : Markup.values()) {
            assertThat(markup.format(text, OWN))
                    .as("%s", markup)
                    .contains(OWN + "machine.xhtml?id=0a_b*c")
                    .doesNotContain("http://", "www.", "mailto:")
                    .satisfies(formatted -> assertThat(visible(formatted)).isEqualTo(text));
        }
    }

    @Test
    void markdownFormatsNothing() {
        assertThat(Markup.MARKDOWN.format("[Open](evil.example) @all <!channel> :skull: *b* `c` ~d~ _e_ #f", OWN))
                .isEqualTo("[Open]\u2060(evil.example) @\u2060all <\u2060!channel> :\u2060skull: \\*b\\* \\`c\\`"
                        + " \\~d\\~ \\_e\\_ \\#f");
        assertThat(Markup.DISCORD.format("> quote\n1. list ||x||", OWN))
                .isEqualTo("\u2060> quote\n\u20601. list \\|\\|x\\|\\|");
    }

    @Test
    void slackReceivesEntities() {
        assertThat(Markup.SLACK.format("<!channel> & <@U1> *x*", OWN))
                .isEqualTo("&lt;!channel&gt; &amp; &lt;@U1&gt; *x*");
    }
}
