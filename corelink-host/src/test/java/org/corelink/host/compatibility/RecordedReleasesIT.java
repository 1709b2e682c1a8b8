package org.corelink.host.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The present release opens the complete data folders of earlier releases: see {@code src/test/sh/record-machines}. */
@NeedsRoot
class RecordedReleasesIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String HERE = "127.0.0.1";
    private static final String ALPHA = "10.78.0.11";
    private static final String BETA = "10.78.0.12";
    private static final String SAVED_CA = "ca-before-join.pem";

    /** Last lines of answers. */
    private static final String OK = "\n200\n0";

    private static final String UNAUTHORIZED = "\n401\n0";
    private static final String FORBIDDEN = "\n403\n0";

    @TempDir
    private Path folder;

    static List<Path> releases() throws IOException {
        try (Stream<Path> releases = Files.list(Path.of("src/test/resources/compatibility"))) {
            return releases.filter(release -> Files.exists(release.resolve("recorded.properties")))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void sealedClusterIsComplete(Path release) throws Exception {
        try (RecordedNode alpha = new RecordedNode(release, "alpha", folder, null);
                RecordedNode beta = new RecordedNode(release, "beta", folder, alpha)) {
            Stored first = Stored.in("home/anna/.corelink", "home/anna/.corelink/data/alpha", alpha);
            Stored joined = Stored.in("home/anna/.corelink", "home/anna/.corelink/data/beta", beta);
            alpha.serve();
            beta.serve();
            alpha.await("found beta", () -> manage(alpha, "list").contains("beta\tonline"));
            if (releasesWithSavedCa().contains(release)) {
                checkSavedCa(release, alpha);
            }
            SoftAssertions found = new SoftAssertions();
            first.check("sealed", found);
            joined.check("sealed", found);
            checkAccess(alpha, beta, found);
            String token = beta.recorded("beta.token");
            if (token != null) {
                found.assertThat(beta.ask(HERE, "/api/v1/cluster", "--header", "Authorization: Bearer " + token))
                        .as("token created by the Manager API")
                        .endsWith(OK);
            }
            found.assertThat(manage(alpha, "evict?node=nobody"))
                    .as("joined nodes that the CA knows")
                    .contains("Nodes that have joined: beta");
            found.assertAll();
        }
    }

    /** Releases whose recording has the CA certificate and fingerprint that a user saved on alpha before beta joined. */
    static List<Path> releasesWithSavedCa() throws IOException {
        return releases().stream()
                .filter(release -> Files.exists(release.resolve(SAVED_CA)))
                .toList();
    }

    private static void checkSavedCa(Path release, RecordedNode alpha) throws Exception {
        Files.copy(release.resolve(SAVED_CA), alpha.file("tmp/ca.pem"));
        String[] trust = {"--no-insecure", "--cacert", "/tmp/ca.pem"};
        assertThat(alpha.ask(ALPHA, "/healthz", trust)).endsWith(OK);
        assertThat(alpha.ask(BETA, "/healthz")).endsWith(OK);
        alpha.await("trusted beta", () -> alpha.ask(BETA, "/healthz", trust).endsWith(OK));
    }

    @ParameterizedTest
    @MethodSource("releasesWithSavedCa")
    void fingerprintSavedBeforeAJoinStillMatches(Path release) throws Exception {
        try (RecordedNode alpha = new RecordedNode(release, "alpha", folder, null);
                RecordedNode gamma = new RecordedNode(release, "gamma", folder, alpha)) {
            Stored stored = Stored.in("home/anna/.corelink", "home/anna/.corelink/data/alpha", alpha);
            String line = "%s https://" + ALPHA + ":8443 ca=%s token=" + stored.token() + "\n";
            String sites = line.formatted("after", stored.certificates().getLast())
                    + line.formatted("before", alpha.recorded("ca.before.join"));
            assertThat(gamma.run(
                            "install -o anna -m 600 /dev/stdin ~anna/.corelink/data/gamma/sites <<<'" + sites + "'"))
                    .endsWith("\n0");
            alpha.serve();
            gamma.serveWithoutRoot();
            gamma.await("reached alpha", () -> site(gamma, "after").has("nodeCount"));
            gamma.await(
                    "tried the saved fingerprint",
                    () -> site(gamma, "before").has("nodeCount")
                            || site(gamma, "before").has("reason"));
            JsonNode before = site(gamma, "before");
            assertThat(before.has("nodeCount")).as("%s", before).isTrue();
        }
    }

    private static JsonNode site(RecordedNode node, String name) throws Exception {
        return JSON.readTree(read(node, "/api/v1/sites"))
                .path("sites")
                .valueStream()
                .filter(site -> site.path("name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static void checkAccess(RecordedNode alpha, RecordedNode beta, SoftAssertions found) throws Exception {
        String viewer = "Cookie: " + alpha.recorded("alpha.viewer.cookie");
        found.assertThat(alpha.ask(HERE, "/api/v1/cluster", "--header", viewer))
                .as("session of the viewer")
                .endsWith(OK);
        found.assertThat(alpha.ask(HERE, "/manager/html", "--header", viewer))
                .as("the viewer at the manager")
                .endsWith(FORBIDDEN);
        found.assertThat(alpha.ask(
                        HERE, "/api/v1/cluster", "--header", "Cookie: " + alpha.recorded("alpha.ended.cookie")))
                .as("session that was signed out")
                .endsWith(UNAUTHORIZED);
        found.assertThat(alpha.ask(HERE, "/api/v1/cluster", "--user", "carl:" + alpha.recorded("password")))
                .as("user without a role")
                .endsWith(UNAUTHORIZED);
        found.assertThat(beta.ask(ALPHA, "/manager/text/gossip", "--user", "anna:" + alpha.recorded("password")))
                .as("manager from an allowed address")
                .endsWith(OK);
        found.assertThat(alpha.ask(ALPHA, "/manager/text/gossip", "--user", "anna:" + alpha.recorded("password")))
                .as("manager from another address")
                .endsWith(FORBIDDEN);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void openNodesAreComplete(Path release) throws Exception {
        try (RecordedNode gamma = new RecordedNode(release, "gamma", folder, null);
                RecordedNode delta = new RecordedNode(release, "delta", folder, gamma)) {
            Stored withoutRoot = Stored.in("home/anna/.corelink", "home/anna/.corelink/data/gamma", gamma);
            Stored container = Stored.in("root/.corelink", "var/lib/docker/volumes/corelink-data/_data/node", delta);
            gamma.serveWithoutRoot();
            delta.serveInContainer();
            gamma.await("found delta", () -> manage(gamma, "list").contains("delta\tonline"));
            SoftAssertions found = new SoftAssertions();
            withoutRoot.check("open", found);
            container.check("open", found);
            found.assertAll();
        }
    }

    /** Releases whose consoles have reservations, alerts, displays and other sites. */
    static List<Path> releasesWithDisplays() throws IOException {
        return releases().stream()
                .filter(release -> !release.endsWith("549b3bb"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("releasesWithDisplays")
    void settingsAndHistoryAreComplete(Path release) throws Exception {
        try (RecordedNode alpha = new RecordedNode(release, "alpha", folder, null)) {
            String token = Files.readAllLines(alpha.file("home/anna/.corelink/data/alpha/api-tokens"))
                    .getLast()
                    .split(" ", -1)[0];
            List<String> events = storedEvents(alpha);
            alpha.serve();
            String cluster = "/api/v1/cluster";
            alpha.await("read its GPUs", () -> read(alpha, cluster).contains("RTX A6000"));
            LocalDate day =
                    LocalDate.parse(alpha.recorded("time").substring(0, 10)).minusDays(1);
            SoftAssertions found = new SoftAssertions();
            found.assertThat(read(alpha, cluster)).as("labels").contains("\"rack\"", "\"team\"", "\"site\"", "berlin");
            found.assertThat(read(alpha, "/api/v1/reservations")).contains("\"anna\"", "thesis run");
            found.assertThat(read(alpha, "/api/v1/people.csv?period=" + YearMonth.from(day)))
                    .contains(day + ",", ",alpha,anna,0.");
            found.assertThat(read(
                            alpha, "/api/v1/nodes/" + alpha.recorded("alpha.id") + "/history?from=" + day + "T23:57Z"))
                    .as("stored readings")
                    .contains("97", "88");
            found.assertThat(idsAndKinds(JSON.readTree(read(alpha, "/api/v1/events"))
                            .path("events")
                            .valueStream()))
                    .containsAll(events)
                    .as("GPU 0 is still hot")
                    .anyMatch(event -> event.endsWith(" gpu-hot"))
                    .noneMatch(event -> event.endsWith(" gpu-cool"));
            found.assertThat(read(alpha, "/api/v1/sites")).contains("\"lab\"");
            found.assertThat(alpha.ask(HERE, "/notifications", "--header", "Cookie: " + alpha.recorded("alpha.cookie")))
                    .as("alerts")
                    .contains("hot", "busy", "10.78.0.12")
                    .endsWith(OK);
            found.assertThat(manage(alpha, "displays")).contains("lobby");
            found.assertThat(alpha.ask(HERE, alpha.recorded("alpha.display"), "--location", "--cookie-jar", "/tmp/jar"))
                    .as("wall display")
                    .endsWith(OK);
            found.assertThat(alpha.ask(HERE, "/manager/text/resample", "--header", "Authorization: Bearer " + token))
                    .as("operator with a token")
                    .startsWith("OK")
                    .endsWith(OK);
            found.assertAll();
        }
    }

    private static List<String> storedEvents(RecordedNode node) throws IOException {
        Path file = node.file("home/anna/.corelink/data/alpha/history/events/"
                + node.recorded("time").substring(0, 7) + ".jsonl");
        try (MappingIterator<JsonNode> lines = JSON.readerFor(JsonNode.class).readValues(file.toFile())) {
            // The first line has the file's version.
            return idsAndKinds(lines.readAll().stream().skip(1));
        }
    }

    private static List<String> idsAndKinds(Stream<JsonNode> events) {
        return events.map(event ->
                        event.required("id") + " " + event.required("kind").asText())
                .toList();
    }

    /** The rules' delays take minutes, so all releases wait at once. */
    @Test
    void alertsAreSentOnce() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Executable> results = new ArrayList<>();
            for (Path release : releasesWithDisplays()) {
                Future<?> check =
                        threads.submit(() -> assertDoesNotThrow(() -> checkAlerts(release), release::toString));
                results.add(check::get);
            }
            assertAll(results);
        }
    }

    /** GPU 0 is hot, which was sent. It is also busy, which quiet hours have held back, and an administrator can have silenced. */
    private void checkAlerts(Path release) throws Exception {
        try (RecordedNode alpha = new RecordedNode(release, "alpha", folder.resolve(release.getFileName()), null)) {
            Path data = alpha.file("home/anna/.corelink/data/alpha");
            boolean isSilent = Files.readString(data.resolve("audit.log")).contains("silence");
            replace(data.resolve("alerts"), "quiet .*", "");
            alpha.serve();
            String cookie = "Cookie: " + alpha.recorded("alpha.cookie");
            alpha.await(
                    "found for some time that GPU 0 is hot",
                    () -> Stream.of(alpha.ask(HERE, "/alerts", "--header", cookie)
                                    .split("<li ", -1))
                            .anyMatch(line ->
                                    line.contains("GPU 0 matches the rule hot") && !line.contains("notifies in")));
            replace(alpha.file("opt/driver/machine"), "1.temperature.gpu .*", "1.temperature.gpu 90");
            Path messages = alpha.file("tmp/messages");
            alpha.await("reported GPU 1", () -> text(messages).contains("GPU 1 matches the rule hot"));
            assertThat(text(messages)).doesNotContain("GPU 0 matches the rule hot");
            assertThat(text(messages).contains("GPU 0 matches the rule busy")).isNotEqualTo(isSilent);
        }
    }

    private static void replace(Path file, String line, String other) throws IOException {
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^" + line + "$", other));
    }

    private static String text(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private static String read(RecordedNode node, String path) throws Exception {
        return node.ask(HERE, path, "--user", "anna:" + node.recorded("password"));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void nodesJoinAndRenewAcrossReleases(Path release) throws Exception {
        try (RecordedNode alpha = new RecordedNode(release, "alpha", folder, null);
                RecordedNode beta = new RecordedNode(release, "beta", folder, alpha)) {
            String earlier = alpha.earlierProgram();
            joinAndRenew(alpha, "corelink", beta, beta.earlierProgram());
            joinAndRenew(alpha, earlier, beta, "corelink");
        }
    }

    private static void joinAndRenew(RecordedNode issuer, String itsProgram, RecordedNode node, String program)
            throws Exception {
        issuer.start(" on port", itsProgram + " --agent");
        assertThat(repeated(issuer, node, program + " --regen-cert")).contains("New certificate");
        String pasted = issuer.start("--join", itsProgram + " --invite");
        assertThat(repeated(issuer, node, pasted.strip().replace("corelink ", program + " ")))
                .containsPattern("has let this |This node has joined |'s cluster as ");
        issuer.stop();
    }

    /** What a command prints when it succeeds. On a busy host, the first attempts can take too long. */
    private static String repeated(RecordedNode issuer, RecordedNode node, String command) throws Exception {
        AtomicReference<String> output = new AtomicReference<>("");
        issuer.await("answered " + command, () -> {
            output.set(node.run(command));
            return output.get().endsWith("\n0");
        });
        return output.get();
    }

    /** What the manager of a node answers there. */
    private static String manage(RecordedNode node, String command) throws Exception {
        return node.ask(HERE, "/manager/text/" + command, "--user", "anna:" + node.recorded("password"));
    }

    /**
     * What a node has stored, read before its console starts.
     *
     * @param data the console's folder
     * @param audit the audit log
     * @param token the first token of the API
     * @param certificates SHA-256 of the node's certificate and of its CA's
     */
    private record Stored(RecordedNode node, Path data, String audit, String token, List<String> certificates) {
        static Stored in(String store, String data, RecordedNode node) throws Exception {
            Path folder = node.file(data);
            Path current =
                    node.file(store).resolve("nodes").resolve(node.name()).resolve("current");
            return new Stored(
                    node,
                    folder,
                    Files.readString(folder.resolve("audit.log")),
                    Files.readAllLines(folder.resolve("api-tokens")).getFirst(),
                    List.of(fingerprint(current.resolve("node.crt")), fingerprint(current.resolve("ca.crt"))));
        }

        private static String fingerprint(Path file) throws Exception {
            try (var in = Files.newInputStream(file)) {
                Certificate certificate =
                        CertificateFactory.getInstance("X.509").generateCertificate(in);
                byte[] hash = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
                return HexFormat.ofDelimiter(":").withUpperCase().formatHex(hash);
            }
        }

        void check(String mode, SoftAssertions found) throws Exception {
            String of = " of " + node.name();
            found.assertThat(node.ask(HERE, "/api/v1/cluster", "--header", "Authorization: Bearer " + token))
                    .as("API token and identity" + of)
                    .contains("\"self\":\"" + node.recorded(node.name() + ".id") + "\"")
                    .endsWith(OK);
            String cookie = "Cookie: " + node.recorded(node.name() + ".cookie");
            found.assertThat(node.ask(HERE, "/manager/status?JSON=true", "--header", cookie))
                    .as("session of the administrator" + of)
                    .contains("coreLinkVersion");
            found.assertThat(manage(node, "gossip")).as("gossip mode" + of).contains("Mode: [" + mode + "]");
            found.assertThat(manage(node, "sslConnectorCerts"))
                    .as("certificates" + of)
                    .contains(certificates);
            found.assertThat(Files.readString(data.resolve("audit.log")))
                    .as("audit log" + of)
                    .startsWith(audit)
                    .hasSizeGreaterThan(audit.length());
        }
    }
}
