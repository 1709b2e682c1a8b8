package org.corelink.feature.alert.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.alert.rule.AlertRule;
import org.corelink.shared.files.LongWords;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlertFileTest {
    private static AlertSettings parse(String... lines) throws SettingsException {
        return AlertFile.parse(SettingsFile.parse(String.join("\n", lines).getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void longWordsAreReadOrRefused() {
        LongWords.requireAnswers(
                AlertFileTest::parse,
                "%s",
                "rule %s",
                "rule hot %s",
                "slack https://%s",
                "mail smtp://%s",
                "off %s",
                "quiet %s",
                "wait %s");
    }

    @Test
    void theExampleOfTheManualIsValid() throws SettingsException {
        AlertSettings settings = parse(
                "name   lab",
                "mail   ops@lab.example  smtp=smtp.lab.example:587 user=corelink password-file=smtp-password",
                "slack  https://hooks.slack.com/services/T0/B0/x     # also Mattermost",
                "ntfy   https://ntfy.lab.example/gpus",
                "quiet  22:00-07:00 Europe/Berlin except down gpu-lost",
                "rule   hot-rack  temp>83 label:rack=r3  for 10m",
                "off    clock");
        assertThat(settings.name()).isEqualTo("lab");
        assertThat(settings.channels())
                .extracting(Channel::label)
                .containsExactly(
                        "mail ops@lab.example",
                        "slack https://hooks.slack.com/...",
                        "ntfy https://ntfy.lab.example/...");
        assertThat(settings.channels().getFirst().options())
                .containsEntry("smtp", "smtp.lab.example:587")
                .containsEntry("password-file", "smtp-password");
        AlertRule rule = settings.rules().getLast();
        assertThat(rule.name()).isEqualTo("hot-rack");
        assertThat(rule.duration()).isEqualTo(Duration.ofMinutes(10));
        assertThat(List.of("clock", "held", "hot-rack"))
                .filteredOn(settings::isSent)
                .containsExactly("hot-rack");
        Instant night = Instant.parse("2026-12-20T23:00:00Z");
        assertThat(settings.isQuiet("heat", night)).isTrue();
        assertThat(settings.isQuiet("down", night)).isFalse();
        assertThat(settings.isQuiet("heat", Instant.parse("2026-12-20T06:00:00Z")))
                .isFalse();
    }

    @Test
    void aBuiltInRuleCanBeSwitchedOn() throws SettingsException {
        assertThat(parse("").isSent("held")).isFalse();
        assertThat(parse("on held").isSent("held")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        slcak https://hooks.slack.com/x       | "slcak" isn't recognized
        slack                                 | "slack" is missing a value
        slack hooks.slack.com/x               | slack needs one URL that starts with https://
        slack https://a.example/x other       | slack needs one URL
        webhook https://u:p@a.example/x       | webhook needs one URL
        ntfy https://ntfy.example             | a URL with a topic
        mail ops@lab.example                  | mail needs an email address and an SMTP server
        mail smtp=a.example                   | mail needs an email address and an SMTP server
        mail a@b.example smtp=h prot=1        | "prot" isn't recognized
        mail a@b.example smtp=h user=x        | set both user and password-file
        mail a@b.example smtp=h user=x password-file=sessions         | whose name ends in "password"
        mail a@b.example smtp=h user=x password-file=../etc/password  | whose name ends in "password"
        command page-me                       | an absolute path
        quiet 22:00-07:00                     | quiet 22:00-07:00 Europe/Berlin
        quiet 25:00-07:00 Europe/Berlin       | Example:
        quiet 22:00-07:00 Europe/Atlantis     | Example:
        quiet 22:00-07:00 UTC except nothing  | unknown rule "nothing"
        off nothing                           | unknown rule "nothing"
        rule heat temp>80                     | a rule named "heat" already exists
        rule Hot temp>80                      | isn't a valid rule name
        rule hot                              | a rule needs a name and a search
        rule hot temp>>80                     | line 2
        rule mine2 mine                       | doesn't depend on who is signed in
        rule hot temp>50 for ever             | "ever" isn't a valid duration. Examples: 90s
        rule hot temp>50 for 5                | "5" isn't a valid duration
        rule hot temp>50 10m                  | "10m" is treated as plain text
        rule hot temp>50 warm for 1m          | "warm" is treated as plain text
        rule hot tmp>50                       | Did you mean "temp"?
        rule hot mem>20.000 MB                | "20.000" is ambiguous
        quiet 00:00-00:00 UTC                 | two different times
        quiet 22:00-07:00 Europe/Berln        | Did you mean Europe/Berlin?
        quiet 22:00-07:00 berlin              | Did you mean Europe/Berlin?
        quiet 22:00-07:00 UTC exept down      | must be two times and a time zone
        quiet 22:00-07:00 UTC except dwn      | Did you mean "down"?
        mail Ops <ops@a.example> smtp=h       | "Ops" isn't a valid email address
        mail a@b.example smtp=h:99999         | "h:99999" isn't a valid SMTP server
        slack https://a.example/x;            | slack needs one URL
        ruel hot temp>50                      | Did you mean "rule"?
        rule hot "temp>50"                    | "temp>50" is treated as plain text and matched against node names, GPU types and users. Write it without
        rule hot temp>90 temp<80              | "temp>90" and "temp<80" are never true together
        rule hot util>100                     | "util>100" is never true
        rule hot free busy                    | "free" and "busy" are never true together
        rule hot rack=r1 rack=r2              | are never true together. To match either one, put "or" between them
        rule hot anna, ben                    | To match either, write anna or ben
        rule hot user:anna, ben               | To match several values, write user:anna,ben
        rule hot "two h100 free"              | "two h100 free" is treated as plain text and matched against node names, GPU types and users. Write it without
        rule hot mount                        | To match this alert, write problem:mount
        rule hot disk>90%                     | To find this alert, use alert:disk
        rule hot idle>2h                      | "idle" doesn't take a value. Use it on its own
        rule hot 80<util<90                   | Put the column before the number
        rule hot uuid                         | Otherwise, name a column: user:uuid
        rule hot power>300GB                  | "GB" isn't a unit for power. Use W
        off clock // heat                     | unknown rule "//"
        wait heat 10m // racks                | Comments start with #
        name ""                               | the name is missing
        name a name of more than forty characters for a lab | limited to 40 characters
        slack https://hooks.slack.com/...     | the URL is truncated
        webhook https://a.example:99999/x     | needs one URL
        mail a@b.example smtp=smtp://h        | "smtp://h" isn't a valid SMTP server
        mail a@b.example smtp=h:0             | "h:0" isn't a valid SMTP server
        mail a@b..example smtp=h              | "a@b..example" isn't a valid email address
        mail [a@b.example] smtp=h             | isn't a valid email address
        mail a@b.example smtp=h from="Core Link" | "Core Link" isn't a valid sender
        mail a@b.example smtp=h from=         | from= needs an email address
        mail {user}@b.example smtp=h          | write: user-mail
        command /bin/page > /dev/null         | run without a shell
        command /bin/page $TEXT               | variables aren't expanded
        name GPU Lab // berlin                | is taken literally
        """)
    void anInvalidLineIsNamedWithItsReason(String line, String reason) {
        assertThatThrownBy(() -> parse("# a remark", line))
                .isInstanceOf(SettingsException.class)
                .hasMessageStartingWith("line 2: ")
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rule hot temp>50 for 1 min                  | temp>50            | 60
        rule hot: temp≥50 and util>10 for 2 hours   | temp>=50 util>10   | 7200
        Rule hot –model:h100 temp>50\u00A0°C       | -model:h100 temp>50°C | 60
        rule hot temp>50 "gpu-7" for 1h 30m         | temp>50 gpu-7      | 5400
        rule hot temp>50 For: 1.5 hours             | temp>50            | 5400
        rule hot temp>50 for=10m                    | temp>50            | 600
        rule hot temp>50 for10m                     | temp>50            | 600
        rule hot label:"kept for ops" temp>50       | label:"kept for ops" temp>50 | 60
        rule hot node:a,b temp>50                   | node:a temp>50 or node:b temp>50 | 60
        rule full memory.used > 70000 MiB           | mem>70000MiB | 60
        """)
    void theObviousSpellingHasTheObviousMeaning(String line, String meaning, long seconds) throws SettingsException {
        AlertRule rule = parse(line.translateEscapes()).rules().getLast();
        assertThat(rule.meaning()).isEqualTo(meaning);
        assertThat(rule.duration()).hasSeconds(seconds);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mail ops@lab.example; admin@lab.example smtp=smtp.lab.example",
                "mail ops@lab.example, admin@lab.example smtp=smtp.lab.example",
                "mail: ops@lab.example,admin@lab.example smtp = smtp.lab.example",
                "MAIL mailto:ops@lab.example <admin@lab.example> smtp=\"smtp.lab.example\""
            })
    void mailGoesToAllAddresses(String line) throws SettingsException {
        assertThat(parse(line).channels())
                .containsExactly(new Channel(
                        Channel.Type.MAIL,
                        List.of("ops@lab.example", "admin@lab.example"),
                        Map.of("smtp", "smtp.lab.example")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mail ops@lab.example smtp=h from=CoreLink <corelink@lab.example>",
                "mail from=CoreLink <corelink@lab.example> ops@lab.example smtp=h",
                "mail ops@lab.example from = CoreLink <corelink@lab.example>, smtp=h",
                "mail ops@lab.example smtp=h from=\"CoreLink <corelink@lab.example>\""
            })
    void senderMayHaveAName(String line) throws SettingsException {
        Channel mail = parse(line).channels().getFirst();
        assertThat(mail.arguments()).containsExactly("ops@lab.example");
        assertThat(mail.from()).isEqualTo("CoreLink <corelink@lab.example>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"22:00 – 7:00 Europe/Berlin", "22:00-07:00 europe/berlin", "22:00 to 07:00 Europe/Berlin"})
    void quietHoursMayBeTypedInOtherWays(String hours) throws SettingsException {
        assertThat(parse("quiet = " + hours + " except: down, heat").quiet())
                .isEqualTo(new QuietHours(
                        LocalTime.of(22, 0), LocalTime.of(7, 0), ZoneId.of("Europe/Berlin"), Set.of("down", "heat")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"wait heat 10m", "wait heat, 10m", "wait: heat = for 10 min", "wait heat: 10m"})
    void aRuleMayWaitLonger(String line) throws SettingsException {
        assertThat(parse(line).rules())
                .filteredOn(rule -> rule.name().equals("heat"))
                .extracting(AlertRule::duration)
                .containsExactly(Duration.ofMinutes(10));
    }

    @ParameterizedTest
    @ValueSource(strings = {"off clock // heat", "off clock heat dwn", "quiet 00:00-23:59 UTC except dwn"})
    void anInvalidLineSilencesNothing(String line) throws SettingsException {
        AlertSettings settings = AlertFile.read(SettingsFile.parse(line.getBytes(StandardCharsets.UTF_8)))
                .settings();
        assertThat(settings).isEqualTo(parse(""));
    }

    @Test
    void argumentsOfACommandStayAsTheyAre() throws SettingsException {
        assertThat(parse("command /bin/page --to=a,b \"c; d\"")
                        .channels()
                        .getFirst()
                        .arguments())
                .containsExactly("/bin/page", "--to=a,b", "c; d");
    }

    @Test
    void validLinesAreKnownBesideInvalidOnes() throws SettingsException {
        AlertFile.Reading reading = AlertFile.read(
                SettingsFile.parse("slack https://a.example/x\nrule hot tmp>1\nrule old ws12 temp>80\noff nothing"
                        .getBytes(StandardCharsets.UTF_8)));
        assertThat(reading.problems()).hasSize(3).allMatch(problem -> problem.startsWith("line "));
        assertThat(reading.settings().channels()).hasSize(1);
        assertThat(reading.settings().rules().getLast().name()).isEqualTo("old");
    }

    @Test
    void aRandomWordIsAlwaysAnError() {
        Random random = new Random(43);
        List<String> lines = List.of(
                "rule hot temp>50 for 1m",
                "quiet 22:00-07:00 UTC except down",
                "off clock heat",
                "mail a@b.example smtp=h",
                "slack https://a.example/x");
        for (int i = 0; i < 2_000; i++) {
            String word = random.ints(random.nextInt(3, 9), 'a', 'z' + 1)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            List<String> words =
                    new ArrayList<>(List.of(lines.get(i % lines.size()).split(" ", -1)));
            // A rule can have any name.
            words.add(
                    words.getFirst().equals("rule")
                            ? words.size() - random.nextInt(4)
                            : random.nextInt(words.size() + 1),
                    word);
            assertThatThrownBy(() -> parse(String.join(" ", words)))
                    .as(String.join(" ", words))
                    .isInstanceOf(SettingsException.class);
        }
    }

    @Test
    void secretsAreHiddenAndRestoredForTheirChannelOnly() {
        String text = """
            slack https://hooks.slack.com/services/1 # the first
            slack https://hooks.slack.com/services/2
            alertmanager http://localhost:9093
            """;
        String shown = Secrets.hide(text);
        assertThat(shown).doesNotContain("services").contains("http://localhost:9093", "# the first");
        assertThat(Secrets.restore(shown, text)).isEqualTo(text);
        String withoutFirst = shown.substring(shown.indexOf('\n') + 1);
        assertThat(Secrets.restore(withoutFirst, text)).contains("services/2").doesNotContain("services/1");
        assertThatThrownBy(() -> Secrets.restore("slack https://other.example/...", text))
                .hasMessageContaining("Enter the full URL");
    }

    @Test
    void channelsOfTheSameHostHaveTheNamesOfTheFile() {
        List<Channel> channels = Stream.of("https://hooks.slack.com/services/1", "https://hooks.slack.com/services/2")
                .map(address -> new Channel(Channel.Type.SLACK, List.of(address), Map.of()))
                .toList();
        assertThat(Channel.labels(channels))
                .containsExactly("slack https://hooks.slack.com/...", "slack https://hooks.slack.com/...2");
        assertThat(channels.getLast().label()).isEqualTo("slack https://hooks.slack.com/...");
    }
}
