package org.corelink.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandStyleTest {
    private static final Map<String, CommandStyle> STYLES = Map.of(
            "plain", CommandStyle.PLAIN,
            "service", CommandStyle.SERVICE,
            "docker", CommandStyle.DOCKER,
            "clone", CommandStyle.PLAIN.withProgram("'/my $lab/corelink'"),
            "demo", CommandStyle.PLAIN.withPort(20001));

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        service; Next, run corelink --join ws1;   Next, run sudo corelink --join ws1
        service; Run 'corelink invite' there.;   Run 'sudo corelink invite' there.
        service; To list them: corelink jobs;    To list them: corelink jobs
        docker;  Next, run corelink join ws1;     Next, run docker exec -i corelink corelink join ws1
        docker;  Or run: sudo corelink login;    Or run: docker exec corelink corelink login
        docker;  corelink run -- true;           corelink run -- true
        clone;   Or run: sudo corelink login;    Or run: sudo '/my $lab/corelink' login
        clone;   ssh -t ws2 corelink run -n 1;   '/my $lab/corelink' run --node ws2 -n 1
        demo;    ssh demo corelink kill demo/2;  corelink kill --port 20001 demo/2
        plain;   ssh -t ws2 corelink run -n 1;   corelink run --node ws2 -n 1
        service; ssh -t ws2 corelink run -n 1;   ssh -t ws2 corelink run -n 1
        plain;   ssh ws2 corelink kill ws2/2;    ssh ws2 corelink kill ws2/2
        """)
    void commandsFitTheInstallation(String style, String written, String printed) {
        CommandStyle chosen = Objects.requireNonNull(STYLES.get(style));
        assertThat(chosen.apply(written)).isEqualTo(printed);
        assertThat(chosen.apply(printed)).isEqualTo(printed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Run: sudo journalctl -u corelink -e",
                "Held by corelink run.",
                "Path: /var/lib/corelink check",
                "Run: docker exec corelink cat x"
            })
    void otherTextStays(String text) {
        STYLES.values().forEach(style -> assertThat(style.apply(text)).isEqualTo(text));
    }
}
