package org.corelink.feature.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.server.ConsoleClient;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.TestingConsole;
import org.corelink.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.subethamail.smtp.server.SMTPServer;

/** Administrators add a monthly report under Admin › Notifications, and send the last month to a real mail server. */
class MonthlyReportIT {
    private static final String PASSWORD = MadeUpAccounts.PASSWORD;

    @TempDir
    Path folder;

    @Test
    void administratorsAddSendAndRemoveReports() throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        SMTPServer mail = SMTPServer.port(0)
                .bindAddress(InetAddress.getLoopbackAddress())
                .messageHandler((_, _, to, data) -> received.add(to + new String(data, StandardCharsets.UTF_8)))
                .build();
        mail.start();
        try (TestingConsole server = TestingConsole.builder(folder).inProcess().start();
                ConsoleClient admin = client(server, "admin");
                ConsoleClient viewer = client(server, "viewer")) {
            Path file = folder.resolve("data/alerts");
            String smtp = "localhost:" + mail.getPortAllocated();
            assertThat(post(admin, "report", Map.of("to", "head@lab.example")).body())
                    .contains("a report needs an SMTP server", "value=\"head@lab.example\"");
            post(admin, "report", Map.of("to", "head@lab.example", "server", smtp));
            assertThat(Files.readString(file)).isEqualTo("report mail head@lab.example smtp=" + smtp + " monthly\n");
            eventually(() -> assertThat(viewer.get("notifications").body())
                    .contains("head@lab.example")
                    .doesNotContain("Send last month"));
            String line = hidden("line", admin);
            assertThat(viewer.post("report", Map.of("token", hidden("token", admin), "action", "send", "line", line))
                            .statusCode())
                    .isEqualTo(403);
            assertThat(post(admin, "send", Map.of("line", line)).body()).contains("Report sent to head@lab");
            assertThat(received.poll(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .startsWith("head@lab.example")
                    .contains("Subject: [CoreLink] GPU usage in ", "Cluster\r\nGPU-hours: ");
            post(admin, "remove", Map.of("line", line));
            assertThat(file).isEmptyFile();
        } finally {
            mail.stop();
        }
    }

    private static ConsoleClient client(TestingConsole server, String user) throws Exception {
        ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + server.port() + "/"));
        client.signIn(user, PASSWORD);
        return client;
    }

    private static HttpResponse<String> post(ConsoleClient admin, String action, Map<String, String> fields)
            throws Exception {
        Map<String, String> form = new HashMap<>(fields);
        form.putAll(Map.of("token", hidden("token", admin), "action", action));
        HttpResponse<String> answer = admin.post("report", form);
        return answer.statusCode() == 303 ? admin.get("notifications") : answer;
    }

    /** The value of the first hidden field of this name. */
    private static String hidden(String name, ConsoleClient admin) throws Exception {
        Matcher field = Pattern.compile("name=\"" + name + "\" value=\"(-?\\w+)\"")
                .matcher(admin.get("notifications").body());
        assertThat(field.find()).isTrue();
        return field.group(1);
    }
}
