package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.ConsoleClient;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.Neighbour;
import org.corelink.server.TestAccount;
import org.corelink.server.TestNetwork;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reservations in a sealed cluster, by two users at two consoles, of the GPUs of a third node. */
@NeedsRoot
class ReservationIT {
    private static final int ROUNDS = Integer.getInteger("reservation.rounds", 5);
    private static final String PATH = "api/v1/reservations";

    @TempDir
    Path folder;

    /** A user at a console. */
    private record Person(TestAccount account, Neighbour console, ConsoleClient client) implements AutoCloseable {
        static Person at(Neighbour console, TestAccount account) {
            URI address = URI.create("https://" + console.host().address() + ":8443/");
            return new Person(account, console, new ConsoleClient(address));
        }

        private String password() {
            String pair = account.name() + ":" + account.password();
            return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
        }

        HttpResponse<String> reserve() throws IOException, InterruptedException {
            return client.post(
                    PATH, Map.of("node", "alpha", "gpus", "0", "minutes", "60"), "Authorization", password());
        }

        HttpResponse<String> reserveFirmly() throws IOException, InterruptedException {
            return client.post(
                    PATH,
                    Map.of("node", "alpha", "gpus", "0", "until", "tomorrow 20:00-8:00", "firm", "true"),
                    "Authorization",
                    password());
        }

        HttpResponse<String> end() throws IOException, InterruptedException {
            return client.send(HttpRequest.newBuilder(client.uri(PATH + "?node=alpha&gpus=0"))
                    .header("Authorization", password())
                    .DELETE());
        }

        void awaitReservationOf(String user) {
            eventually(() -> assertThat(console.asks(PATH).body()).contains("\"user\":\"" + user + "\""));
        }

        @Override
        public void close() {
            client.close();
        }
    }

    @Test
    void oneOfTwoUsersGetsTheGpuAndKeepsItOverACrash() throws Exception {
        try (TestAccount first = MadeUpAccounts.add("corelink-first");
                TestAccount second = MadeUpAccounts.add("corelink-second");
                TestNetwork network = TestNetwork.create();
                Neighbour alpha = Neighbour.sealed("alpha", network, folder, first);
                Neighbour beta = Neighbour.sealed("beta", network, folder, first);
                Neighbour gamma = Neighbour.sealed("gamma", network, folder, second)) {
            alpha.say("machine", FakeNode.dataCentre(1).toTables());
            for (Neighbour node : List.of(alpha, beta, gamma)) {
                node.start();
            }
            for (Neighbour node : List.of(beta, gamma)) {
                node.await("the GPU", seen -> seen.nodes().size() == 3 && seen.gpus("alpha") == 1);
            }
            try (Person anna = Person.at(beta, first);
                    Person ben = Person.at(gamma, second)) {
                for (int round = 0; round < ROUNDS; round++) {
                    Person winner = race(anna, ben);
                    assertThat(winner.end().statusCode()).isEqualTo(200);
                }
                Person winner = race(anna, ben);
                assertThat(anna.reserveFirmly().body()).contains("(firm)");
                alpha.kill();
                alpha.start();
                winner.awaitReservationOf(winner.account.name());
                assertThat(alpha.asks(PATH).body()).contains(winner.account.name());
                eventually(() -> assertThat(alpha.asks(PATH).body()).contains("\"firm\":true"));
            }
            String audit = Files.readString(folder.resolve("alpha/data/audit.log"));
            assertThat(audit).contains("corelink-audit reservation address=-", "console=", "result=\"TAKEN\"");
        }
    }

    /** Both ask at the same time. Returns the user with the GPU; the other console shows that. */
    private static Person race(Person one, Person other) throws Exception {
        try (ExecutorService both = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<HttpResponse<String>>> calls = List.of(one::reserve, other::reserve);
            List<Future<HttpResponse<String>>> answers = both.invokeAll(calls);
            HttpResponse<String> first = answers.getFirst().get();
            HttpResponse<String> second = answers.getLast().get();
            assertThat(List.of(first.statusCode(), second.statusCode()))
                    .as("%s %s", first.body(), second.body())
                    .containsExactlyInAnyOrder(200, 409);
            boolean isFirst = first.statusCode() == 200;
            Person winner = isFirst ? one : other;
            (isFirst ? other : one).awaitReservationOf(winner.account.name());
            return winner;
        }
    }
}
