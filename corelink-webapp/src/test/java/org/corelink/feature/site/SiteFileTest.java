package org.corelink.feature.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.corelink.shared.files.LongWords;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteFileTest {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef";
    private static final String LINE = "berlin https://gpu1.example:8443 ca=ca.pem token=" + TOKEN;

    private static SiteFile read(String text) throws SettingsException {
        return SiteFile.of(SettingsFile.parse(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void longWordsAreReadOrRefused() {
        LongWords.requireAnswers(
                SiteFileTest::read, "%s", "berlin %s", "%s https://gpu1.example", "berlin https://%s", LINE + " %s");
    }

    @Test
    void readsSitesAsPeopleWriteThem() throws Exception {
        String text =
                "\uFEFF# our sites\r\n\"Berlin north\", https://gpu1.example:8443, https://gpu2.example/corelink/ ,"
                        + " ca=AB:CD, token=" + TOKEN + " # the old one\r\n"
                        + "munich https://m1.example token-file=munich-token \"ca=our ca.pem\"\r\n";
        SiteFile file = SiteFile.of(SettingsFile.parse(text.getBytes(StandardCharsets.UTF_16LE)));
        assertThat(file.problems()).isEmpty();
        assertThat(file.sites())
                .containsExactly(
                        new Site(
                                "Berlin north",
                                List.of(
                                        URI.create("https://gpu1.example:8443/"),
                                        URI.create("https://gpu2.example/corelink/")),
                                Map.of("ca", "AB:CD", "token", TOKEN)),
                        new Site(
                                "munich",
                                List.of(URI.create("https://m1.example/")),
                                Map.of("ca", "our ca.pem", "token-file", "munich-token")));
        assertThat(file.sites().toString()).doesNotContain(TOKEN);
    }

    @Test
    void acceptsTheLineOfTheManual() throws Exception {
        String line = Files.readAllLines(Path.of("../src/site/markdown/network.md")).stream()
                .filter(text -> text.startsWith("    berlin https://"))
                .findFirst()
                .orElseThrow();
        assertThat(read(line.replace("token=TOKEN", "token=" + TOKEN)).problems())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        https://gpu1.example ca=x token=TOKEN                          | the site name must come first
        berlin ca=x token=TOKEN                                        | needs one or two CoreLink URLs
        berlin http://gpu1.example ca=x token=TOKEN                    | needs one or two CoreLink URLs
        berlin https://a:TOKEN@gpu1.example ca=x token=TOKEN           | needs one or two CoreLink URLs
        berlin https://gpu1.example:99999 ca=x token=TOKEN             | needs one or two CoreLink URLs
        berlin https://a.example https://b.example https://c.example ca=x token=TOKEN | one or two CoreLink URLs
        berlin https://gpu1.example token=TOKEN                        | ca= must be the fingerprint from that site's sign-in page
        berlin https://gpu1.example ca=sha256:ab token=TOKEN           | ca= must be the fingerprint from that site's sign-in page
        berlin https://gpu1.example ca=x                               | needs either token= or token-file=
        berlin https://gpu1.example ca=x token=TOKEN token-file=x      | needs either token= or token-file=
        berlin https://gpu1.example ca=x token=TOKEN token=TOKEN       | field 5 is unknown or repeated
        berlin https://gpu1.example ca=x TOKEN                         | field 4 is unknown or repeated
        berlin https://gpu1.example ca=x tokn=TOKEN                    | field 4 is unknown or repeated
        berlin https://gpu1.example ca=x token=TOKEN?                  | must be at least 32 characters
        berlin https://gpu1.example ca=x "token=TOKEN                  | a quotation mark is missing
        """)
    void reportsAnInvalidLineWithoutItsToken(String line, String reason) throws Exception {
        SiteFile file = read("# remark\n" + line.replace("TOKEN", TOKEN) + "\n" + LINE);
        assertThat(file.problems())
                .singleElement()
                .asString()
                .startsWith("line 2: ")
                .contains(reason)
                .doesNotContain(TOKEN);
        assertThat(file.sites()).extracting(Site::name).containsExactly("berlin");
    }

    @ParameterizedTest
    @CsvSource({
        "https://gpu1.example/cluster.xhtml, https://gpu1.example/",
        "https://gpu1.example/corelink/sign-in.xhtml?a=b, https://gpu1.example/corelink/",
        "https://gpu1.example:8443//, https://gpu1.example:8443/"
    })
    void theAddressOfAPageIsThatOfItsConsole(String typed, URI console) throws Exception {
        assertThat(read("berlin " + typed + " ca = x token = " + TOKEN).sites())
                .singleElement()
                .satisfies(site -> assertThat(site.consoles()).containsExactly(console));
    }

    @Test
    void limitsNamesAndNumber() throws Exception {
        assertThat(read(LINE + "\n" + LINE).problems())
                .containsExactly("line 2: another site has the same name. Choose a different one");
        String many = String.join(
                "\n",
                IntStream.rangeClosed(0, SiteFile.MOST_SITES)
                        .mapToObj(number -> LINE.replace("berlin", "site" + number))
                        .toList());
        assertThat(read(many).sites()).hasSize(SiteFile.MOST_SITES);
        assertThat(read(many).problems()).containsExactly("line 101: the file can list at most 100 sites");
    }
}
