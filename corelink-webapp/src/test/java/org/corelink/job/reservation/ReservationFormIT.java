package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.ConsoleClient;
import org.corelink.server.SharedConsole;
import org.corelink.server.SharedUser;
import org.junit.jupiter.api.Test;

/** The form for reservations, as the script of its page sends it. */
class ReservationFormIT extends SharedConsole {
    private final ConsoleClient client = SharedUser.client();

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return found.group(1);
    }

    @Test
    void answerIsATextForTheScript() throws Exception {
        console().nvidiaSmi().set("machine", FakeNode.dataCentre(2).toTables());
        String self = find("\"self\":\"(\\w+)\"", client.get("api/v1/summary").body());
        eventually(() -> assertThat(client.get("api/v1/nodes/" + self).body()).contains("\"index\":1"));
        String token = find(
                "name=\"token\" value=\"([^\"]+)\"", client.get("nodes/" + self).body());
        assertAnswer(post(self, token, "minutes", "60"), "is reserved for you", 200);
        assertAnswer(post(self, token, "until", "no time"), "a time. Use a time such as", 409);
        assertAnswer(reading(self, token, "Friday 9:00"), "Until Fri ", 200);
        assertAnswer(reading(self, token, "9h30"), "09:30 or 9 h 30 min", 200);
        assertAnswer(post(self, token, "action", "end"), "Released GPU", 200);
        assertAnswer(reading(self, token, "tomorrow 20:00-8:00"), ", 12 h", 200);
        assertAnswer(post(self, token, "until", "tomorrow 20:00-8:00"), "is reserved for you from", 200);
        eventually(() -> assertThat(client.get("api/v1/reservations").body()).contains("\"planned\":[{"));
        assertThat(client.get("api/v1/reservations").body()).contains("\"firm\":false");
        Map<String, String> firm =
                Map.of("token", token, "node", self, "gpu", "0", "until", "tomorrow 20:00-8:00", "firm", "yes");
        assertAnswer(client.post("reserve", firm, "Accept", "text/plain"), "(firm).", 200);
        eventually(() -> assertThat(client.get("api/v1/jobs").body()).contains("\"firm\":true"));
        assertThat(client.get("nodes/" + self).body()).contains(">firm</strong>");
        String start = find(
                "hidden\" name=\"from\" value=\"([^\"]+)\"",
                client.get("nodes/" + self).body());
        Map<String, String> form = Map.of("token", token, "node", self, "gpu", "0", "action", "end", "from", start);
        assertAnswer(client.post("reserve", form, "Accept", "text/plain"), "Released GPU", 200);
        eventually(() -> assertThat(client.get("api/v1/reservations").body()).contains("\"planned\":[]"));
    }

    private HttpResponse<String> post(String node, String token, String name, String value)
            throws IOException, InterruptedException {
        return client.post(
                "reserve", Map.of("token", token, "node", node, "gpu", "0", name, value), "Accept", "text/plain");
    }

    private HttpResponse<String> reading(String node, String token, String until)
            throws IOException, InterruptedException {
        Map<String, String> form = Map.of("token", token, "node", node, "action", "read", "until", until);
        return client.post("reserve", form, "Accept", "text/plain");
    }

    private static void assertAnswer(HttpResponse<String> answer, String words, int status) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(answer.headers().firstValue("Content-Type")).hasValue("text/plain;charset=UTF-8");
        assertThat(answer.body()).contains(words).doesNotContain("<");
    }
}
