package org.corelink.shared.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.server.Shell;
import org.corelink.server.TestCertificate;
import org.corelink.shared.StartException;
import org.corelink.shared.tls.SiteCertificate.PemFiles;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates as sites have them, made by openssl. */
@NeedsPrograms("openssl")
class SiteCertificateTest {
    @TempDir
    static Path made;

    private static PemFiles site;

    @TempDir
    Path folder;

    @BeforeAll
    static void request() throws IOException {
        site = TestCertificate.ofSite(made, "DNS:GPU.example.org,DNS:*.lab.example.org");
    }

    private SiteCertificate read(String certificate, String key) throws IOException, StartException {
        return SiteCertificate.read(new PemFiles(
                Files.writeString(folder.resolve("a.pem"), certificate),
                Files.writeString(folder.resolve("a.key"), key)));
    }

    private static String certificate() throws IOException {
        return Files.readString(site.certificate());
    }

    private static String key() throws IOException {
        return Files.readString(site.privateKey());
    }

    @Test
    void certificateIsForItsNames() throws Exception {
        SiteCertificate read = SiteCertificate.read(site);
        assertThat(read.chain()).hasSize(2);
        assertThat(read.covers("gpu.example.org")).isTrue();
        assertThat(read.covers("ws1.lab.example.org")).isTrue();
        assertThat(read.covers("a.ws1.lab.example.org")).isFalse();
        assertThat(read.covers("ws1")).isFalse();
    }

    @Test
    void certificateCanBeForAddressesOnly() throws Exception {
        SiteCertificate read = SiteCertificate.read(TestCertificate.ofSite(folder, "IP:10.1.2.4,IP:fd00::4"));
        assertThat(read.names()).isEmpty();
        assertThat(read.addresses()).containsExactlyInAnyOrder("10.1.2.4", "fd00:0:0:0:0:0:0:4");
    }

    @Test
    void theNewestCertificateOfTheKeyCounts() throws Exception {
        Path renewed = folder.resolve("renewed.pem");
        Shell.run(
                "openssl",
                "req",
                "-x509",
                "-key",
                site.privateKey().toString(),
                "-out",
                renewed.toString(),
                "-days",
                "9000",
                "-subj",
                "/CN=renewed",
                "-addext",
                "subjectAltName=DNS:renewed.example.org");
        assertThat(read(certificate() + Files.readString(renewed), key()).names())
                .containsExactly("renewed.example.org");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CRLF", "mark", "words", "indented", "UTF-16", "reversed"})
    void filesOfOtherEditorsAndOrdersAreRead(String variant) throws Exception {
        String changed = switch (variant) {
            case "CRLF" -> certificate().replace("\n", "\r\n");
            case "mark" -> "\uFEFF" + certificate();
            case "words" -> "Bag Attributes\n  friendlyName: Prüfstand\nsubject=CN = x\n" + certificate();
            case "indented" -> certificate().indent(4);
            case "reversed" -> certificate().replaceFirst("(?s)(.*?-----END CERTIFICATE-----\n)(.*)", "$2$1");
            default -> certificate();
        };
        SiteCertificate read = read(changed, key());
        if (variant.equals("UTF-16")) {
            Path file = Files.write(folder.resolve("b.pem"), changed.getBytes(StandardCharsets.UTF_16));
            read = SiteCertificate.read(new PemFiles(file, site.privateKey()));
        }
        assertThat(read.chain()).isEqualTo(SiteCertificate.read(site).chain());
    }

    @ParameterizedTest
    @CsvSource({"RSA,BEGIN PRIVATE", "RSA,BEGIN RSA PRIVATE", "EC,BEGIN PRIVATE", "EC,BEGIN EC PRIVATE"})
    void keysOfAllFormatsAreRead(String type, String begin) throws Exception {
        Path key = folder.resolve("k.pem");
        Path certificate = folder.resolve("c.pem");
        String[] kind = type.equals("RSA")
                ? new String[] {"rsa:2048"}
                : new String[] {"ec", "-pkeyopt", "ec_paramgen_curve:P-384"};
        Shell.run(
                "sh",
                "-c",
                "openssl req -x509 -nodes -days 2 -subj /CN=x -addext subjectAltName=DNS:x -newkey "
                        + String.join(" ", kind)
                        + " -keyout " + key + " -out " + certificate
                        + (begin.startsWith("BEGIN PRIVATE")
                                ? ""
                                : " && openssl pkey -traditional -in " + key + " -out " + key + ".old && mv " + key
                                        + ".old " + key));
        assertThat(key).content().contains(begin);
        assertThat(SiteCertificate.read(new PemFiles(certificate, key)).chain()).hasSize(1);
    }

    @Test
    void eachProblemHasItsNextStep() throws Exception {
        String other = Files.readString(TestCertificate.in(folder).privateKey());
        assertThatThrownBy(() -> read(certificate(), other))
                .hasMessageContaining("doesn't match the certificate")
                .hasMessageContaining("that the certificate was requested with");
        Path edwards = folder.resolve("ed25519.pem");
        Shell.run("openssl", "genpkey", "-algorithm", "ed25519", "-out", edwards.toString());
        assertThatThrownBy(() -> read(certificate(), Files.readString(edwards)))
                .hasMessageContaining("neither RSA nor EC");
        Path encrypted = folder.resolve("encrypted.pem");
        for (String format : new String[] {"", "-traditional"}) {
            Shell.run(
                    "sh",
                    "-c",
                    "openssl pkey -aes256 -passout pass:x " + format + " -in " + site.privateKey() + " -out "
                            + encrypted);
            assertThatThrownBy(() -> read(certificate(), Files.readString(encrypted)))
                    .hasMessageContaining("is protected by a passphrase")
                    .hasMessageContaining("openssl pkey -in");
        }
        assertThatThrownBy(() -> read("no certificate", key()))
                .hasMessageContaining("doesn't contain a complete PEM certificate");
        assertThatThrownBy(() -> read("-----BEGIN PKCS7-----", key()))
                .hasMessageContaining("openssl pkcs7 -print_certs");
        assertThatThrownBy(() -> read(certificate().substring(0, 300), key()))
                .hasMessageContaining("doesn't contain a complete PEM certificate");
        assertThatThrownBy(() -> read(certificate(), ""))
                .hasMessageContaining("doesn't contain a complete PEM private key");
        assertThatThrownBy(() -> read(certificate().replace("MII", "???"), key()))
                .hasMessageContaining("is corrupt");
        assertThatThrownBy(() -> SiteCertificate.read(new PemFiles(folder.resolve("none"), site.privateKey())))
                .hasMessageContaining("none doesn't exist");
        assertThatThrownBy(() -> SiteCertificate.read(new PemFiles(folder, site.privateKey())))
                .hasMessageContaining("Can't read");
        PemFiles nameless = TestCertificate.ofSite(Files.createDirectory(folder.resolve("x")), "email:a@example.org");
        assertThatThrownBy(() -> SiteCertificate.read(nameless)).hasMessageContaining("has no DNS name");
    }

    @Test
    void certificateCanBeForAnIpAddress() throws Exception {
        PemFiles files = TestCertificate.ofSite(Files.createDirectory(folder.resolve("ip")), "IP:10.1.2.3");
        assertThat(SiteCertificate.read(files).servedNames()).containsExactly(SiteCertificate.FOR_ADDRESSES);
    }
}
