package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.corelink.feature.alert.report.ReportLabels;
import org.corelink.node.label.Label;
import org.corelink.shared.files.LongWords;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReportLineTest {
    private static final String CHANNEL =
            "mail ops@lab.example smtp=smtp.lab.example:587 user=corelink password-file=smtp-password";

    private static List<Report> read(String... lines) throws SettingsException {
        return AlertFile.parse(SettingsFile.parse(String.join("\n", lines).getBytes(StandardCharsets.UTF_8)))
                .reports();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "report mail head@lab.example smtp=localhost:25 team=vision monthly",
                "Report: Mail head@lab.example, team=\"vision\", smtp = localhost:25 Monthly",
                "report mail monthly team = vision smtp=localhost:25 head@lab.example",
                "report mail <head@lab.example> smtp=localhost:25 team=vision",
            })
    void aLineIsReadInAnyOrder(String line) throws SettingsException {
        Channel channel = new Channel(Channel.Type.MAIL, List.of("head@lab.example"), Map.of("smtp", "localhost:25"));
        assertThat(read(line)).containsExactly(new Report(channel, new Label("team", "vision"), false));
    }

    @Test
    void theServerOfAChannelIsUsed() throws SettingsException {
        Report report = read("report mail head@lab.example from=gpus@lab.example people", CHANNEL)
                .getFirst();
        assertThat(report.label()).isNull();
        assertThat(report.hasPeople()).isTrue();
        assertThat(report.channel().options())
                .isEqualTo(Map.of(
                        "smtp", "smtp.lab.example:587",
                        "user", "corelink",
                        "password-file", "smtp-password",
                        "from", "gpus@lab.example"));
    }

    @Test
    void aServerOfItsOwnGetsNoPasswordOfAChannel() throws SettingsException {
        assertThat(read(CHANNEL, "report mail head@lab.example smtp=localhost")
                        .getFirst()
                        .channel()
                        .options())
                .isEqualTo(Map.of("smtp", "localhost"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "report slack https://x.example | reports can only be sent by email. Example: report mail",
                "report mail team=vision | a report needs an email address",
                "report mail head@lab.example | a report needs an SMTP server. Add smtp=",
                "report mail head@lab.example smpt=smtp.lab.example:587 | \"smpt\" isn't recognized. Did you mean"
                        + " \"smtp\"?",
                "report mail head@lab.example smtp=localhost weekly | \"weekly\" isn't a valid email address or"
                        + " keyword ",
                "report mail head@lab.example smtp=localhost poeple | Did you mean \"people\"?",
                "report mail head@lab.example smtp=localhost team=a rack=r1 | \"rack=...\" is a second label",
                "report mail head@lab.example smtp=localhost Team=a | Try team",
                "report mail head@lab smtp=localhost:99999 | isn't a valid SMTP server",
                "report mail head@lab.example smtp=localhost cc=dean@lab.example | List all recipients",
                "report mail head@lab.example smtp=localhost BCC = dean@lab.example | List all recipients",
                "report mail head@lab.example smtp=localhost port=587 | Write smtp=HOST:PORT",
                "report mail head@lab.example smtp=localhost team=a smpt=relay | Write smtp=HOST:PORT",
                "report mail head@lab.example smtp=localhost people=yes | Write people without a value",
                "report mail head@lab.example smtp=localhost subject=\"GPU usage\" | The options are from, ",
                "reprot mail head@lab.example | Did you mean \"report\"?",
            })
    void aMistakeIsExplained(String line, String reason) {
        assertThatThrownBy(() -> read("name lab", line))
                .hasMessageStartingWith("line 2: ")
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "report mail a@lab.example smtp=localhost password=hunter2 monthly",
                "report mail a@lab.example smtp=localhost team=a Passwd = hunter2",
                "report mail a@lab.example smtp=localhost smtp-pass:hunter2",
                "report mail a@lab.example smtp=localhost api_key=\"my hunter2\"",
                "report mail a@lab.example smtp=localhost password hunter2",
                "mail a@lab.example smtp=localhost user=a password=my@hunter2",
                "mail a@lab.example smtp=localhost pw:hunter2",
                "user-mail {user}@lab.example smtp=localhost token=hunter2",
                "mail a@lab.example smtp=anna:hunter2@smtp.lab.example:587",
                "mail a@lab.example smtp=smtps://anna@lab.example:hunter2@smtp.lab.example",
                "report mail anna:hunter2@lab.example smtp=localhost",
                "report mail https://hooks.example/services/hunter2",
                "password = hunter2",
                "webhook https://anna:hunter2@hooks.example/a",
            })
    void secretReachesNeitherTheMessageNorThePage(String line) {
        assertThatThrownBy(() -> read(line)).hasMessageStartingWith("line 1: ").hasMessageNotContaining("hunter2");
        assertThat(AlertFile.withoutSecrets("name lab\n" + line + "\n"))
                .startsWith("name lab\n")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CHANNEL,
                CHANNEL + " # password = in the safe",
                "mail token@lab.example, mailto:pass@lab.example smtp=secret.lab.example:25 from=\"Token service"
                        + " <a@lab.example>\"",
                "mail:ops@lab.example smtp=localhost:25,from=a@lab.example",
                "report mail a@lab.example smtp=localhost compass=north",
                "report mail a@lab.example smtp=localhost team=\"top secret lab\"",
                "command /usr/local/bin/page --token=abc anna:b@c",
            })
    void validLineStaysAsItIsOnThePage(String line) throws SettingsException {
        read(line);
        assertThat(AlertFile.withoutSecrets(line)).isEqualTo(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "user", "token", "people", "label", "team"})
    void labelOfAnyNameCanBeWritten(String name) throws SettingsException {
        Label label = new Label(name, "dgx 1");
        assertThat(read(CHANNEL, ReportLine.write("a@lab.example", label, false)))
                .extracting(Report::label)
                .containsExactly(label);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "team=vision | team=vision | ''",
                "label=team=vision | team=vision | ''",
                "team=visoin | team=visoin | No node has the label team=visoin, so this report will be empty. Did you",
                "team=* | team=* | No node has the label team=*,",
                "kennwort=hunter2 | kennwort=... | No node has a label named \"kennwort\",",
                "period=monthly | period=... | No node has a label named \"period\",",
            })
    void labelThatNoNodeHasGetsAWarning(String word, String shown, String warning) throws SettingsException {
        ReportLabels labels = new ReportLabels(Set.of(new Label("team", "vision")));
        Report report = read(CHANNEL, "report mail a@lab.example " + word).getFirst();
        assertThat(labels.describe(report)).isEqualTo(shown);
        assertThat(labels.warning(report).isEmpty()).isEqualTo(warning.isEmpty());
        assertThat(labels.warning(report).orElse("")).startsWith(warning).doesNotContain("hunter2");
    }

    @Test
    void longWordsAreReadOrRefused() {
        LongWords.requireAnswers(
                ReportLineTest::read, "report %s", "report mail %s", "report mail a@b.example team=%s");
    }

    @Test
    void theFormWritesALineThatIsRead() throws SettingsException {
        Label label = new Label("team", "machine vision #2");
        String line = ReportLine.write("head@lab.example", label, true);
        AlertFileEdit file = new AlertFileEdit(CHANNEL + "\nreport mail boss@lab.example # Ada\n").with(line);
        assertThat(read(file.text()))
                .extracting(Report::subject, Report::hasPeople)
                .containsExactly(tuple("", false), tuple(label.toString(), true));
        assertThat(file.withoutReport(0).text()).isEqualTo(CHANNEL + "\n" + line + "\n");
        assertThat(file.withoutReport(1).text()).isEqualTo(CHANNEL + "\nreport mail boss@lab.example # Ada\n");
    }
}
