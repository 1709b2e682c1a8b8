package org.corelink.feature.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.corelink.server.TestCertificate;
import org.corelink.shared.tls.SiteCertificate;
import org.corelink.shared.tls.SiteCertificate.PemFiles;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnCertificateTest {
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

    private static List<String> list(String text) {
        return Arrays.stream(text.split(" ")).filter(each -> !each.isEmpty()).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gpu-1           | localhost gpu-1 gpu-1.lab.example | 127.0.0.1  | gpu-1
        gpu-1           | www.lab.example GPU-1.lab.example | 10.0.0.1   | gpu-1.lab.example
        gpu-1           | *.lab.example                     | ''         | gpu-1.lab.example
        gpu-1.old.lan   | *.lab.example                     | ''         | gpu-1.lab.example
        gpu-1.lab.lan   | gpu-1                             | ''         | gpu-1
        gpu-1           | gpu-10.lab.example                | ''         | gpu-10.lab.example
        gpu-1           | gpu-1.local localhost             | 127.0.0.1 10.0.0.1 | 10.0.0.1
        gpu-1           | localhost                         | 127.0.0.1 10.0.0.1 | 10.0.0.1
        gpu-1           | ''                                | 0:0:0:0:0:0:0:1 fd00:0:0:0:0:0:0:7 | [fd00:0:0:0:0:0:0:7]
        gpu-1           | ''                                | ''         | gpu-1
        """)
    void theMostSimilarNameIsChosen(String node, String dns, String ips, String name) {
        assertThat(OwnCertificate.name(node, list(dns), list(ips))).isEqualTo(name);
    }

    @Test
    @NeedsPrograms("openssl")
    void theEndOfACertificateOfTheSiteIsWatchedInAnyFileThatBrowsersGetItFrom(@TempDir Path folder) throws Exception {
        PemFiles made = TestCertificate.ofSite(folder, "DNS:gpu.example.org");
        X509Certificate certificate = SiteCertificate.read(made).chain().getFirst();
        Path joint = Files.writeString(
                folder.resolve("joint.pem"),
                Files.readString(made.privateKey()) + Files.readString(made.certificate()));
        Instant end = certificate.getNotAfter().toInstant();
        OwnCertificate read = OwnCertificate.read(
                folder.resolve("none"),
                Optional.of(new PemFiles(joint, joint)),
                "gpu",
                "https://gpu:8443/",
                end.minus(Duration.ofHours(1)));
        assertThat(read).isEqualTo(new OwnCertificate(end, "https://gpu.example.org:8443/"));
    }

    /** It is renewed when three days are left. */
    @Test
    void theEndOfACertificateForSixDaysIsPublishedOnlyIfItWasNotRenewed() {
        assertThat(isPublished(6, Duration.ofDays(6))).isFalse();
        assertThat(isPublished(6, Duration.ofDays(2))).isFalse();
        assertThat(isPublished(6, Duration.ofHours(35))).isTrue();
        assertThat(isPublished(6, Duration.ofHours(-1))).isTrue();
    }

    @Test
    void theEndOfALongerOneIsAlwaysPublished() {
        for (int lifetime : new int[] {90, 398, 3_650}) {
            for (int left = -2; left <= lifetime; left++) {
                assertThat(isPublished(lifetime, Duration.ofDays(left))).isTrue();
            }
        }
    }

    private static boolean isPublished(int days, Duration left) {
        Instant end = NOW.plus(left);
        return OwnCertificate.isPublished(end.minus(Duration.ofDays(days)), end, NOW);
    }
}
