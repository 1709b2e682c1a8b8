package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.corelink.feature.alert.rule.AlertRule;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.junit.jupiter.api.Test;

class AlertFileEditTest {
    private static final AlertFileEdit FILE = new AlertFileEdit("""
        # The lab.
        mail ops@lab.example smtp=localhost  # Ada
        rule hot-rack temp>83 for 10m
        Slack: https://hooks.slack.com/services/x
        off clock, hot-rack # noisy
        """);

    private static AlertSettings settings(AlertFileEdit file) {
        try {
            return AlertFile.parse(SettingsFile.parse(file.text().getBytes(StandardCharsets.UTF_8)));
        } catch (SettingsException e) {
            throw new AssertionError(file.text(), e);
        }
    }

    private static Duration duration(AlertFileEdit file, String name) {
        return settings(file).rules().stream()
                .filter(rule -> rule.name().equals(name))
                .findFirst()
                .orElseThrow()
                .duration();
    }

    @Test
    void aChannelIsAddedAndRemoved() {
        assertThat(settings(FILE.withoutChannel(1)).channels())
                .extracting(Channel::type)
                .containsExactly(Channel.Type.MAIL);
        assertThat(FILE.withoutChannel(0).text()).startsWith("# The lab.\nrule").doesNotContain("Ada");
        assertThat(new AlertFileEdit("")
                        .with("ntfy https://ntfy.lab.example/gpus")
                        .text())
                .isEqualTo("ntfy https://ntfy.lab.example/gpus\n");
    }

    @Test
    void aRuleIsTurnedOffAndOnAndRemarksStay() {
        AlertFileEdit on = FILE.withSent("clock", true);
        assertThat(on.text()).contains("\noff hot-rack # noisy\n");
        assertThat(settings(on).isSent("clock")).isTrue();
        assertThat(on.withSent("hot-rack", true).text()).doesNotContain("off");
        assertThat(settings(FILE.withSent("heat", false)).off()).contains("heat", "clock", "hot-rack");
        assertThat(FILE.withSent("held", true).withSent("held", false).text()).isEqualTo(FILE.text());
    }

    @Test
    void aStateMustLastForAnotherTime() {
        AlertFileEdit edited = FILE.withDuration("heat", "20 min").withDuration("heat", "1 h");
        assertThat(edited.text()).isEqualTo(FILE.text() + "wait heat 1 h\n");
        assertThat(duration(edited, "heat")).isEqualTo(Duration.ofHours(1));
        assertThat(duration(FILE.withDuration("hot-rack", "90s"), "hot-rack")).isEqualTo(Duration.ofSeconds(90));
    }

    @Test
    void aRuleIsDeletedWithEverythingAboutIt() {
        AlertFileEdit file = FILE.withDuration("hot-rack", "1 h").withoutRule("hot-rack");
        assertThat(file.text()).doesNotContain("hot-rack").contains("off clock # noisy");
        assertThat(settings(file).rules()).hasSameSizeAs(BuiltInRules.ALL);
    }

    @Test
    void aRuleIsNamedAfterItsSearch() {
        List<AlertRule> rules = settings(FILE).rules();
        assertThat(AlertFileEdit.nameOf("temp>83 label:rack=r3", rules)).isEqualTo("temp-83-label-rack-r3");
        assertThat(AlertFileEdit.nameOf("Hot rack", rules)).isEqualTo("hot-rack-2");
        assertThat(AlertFileEdit.nameOf(">40", rules)).isEqualTo("rule");
    }
}
