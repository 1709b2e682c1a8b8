package org.corelink.feature.find;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Views;
import org.corelink.ui.context.Menu;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaceTest {
    private final ClusterView view =
            Views.view(1, Views.node("ws1", 5), Views.node("ws10", 5), Views.node("big-ws1", 90));

    private List<String> found(String question) {
        return Place.find(Stream.concat(Places.nodes(view), Places.pages(Menu.of(Stream.of()), false)), question, 5)
                .stream()
                .map(Place::name)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ws1            | ws1, ws10, big-ws1
        WS10           | ws10
        mail           | Notifications
        email          | Notifications
        e-mail         | Notifications
        alert rules    | Notifications
        incidents      | Alert history, Alerts, Notifications
        events         | Alert history
        differences    | Drift
        drift          | Drift
        stuck          | Alerts
        stands still   | Alerts
        dashboard      | Cluster
        cost of energy | Usage
        ?              |
        energy cost    | Usage
        ann            |
        manager        |
        """)
    void wordsFindTheirPlacesTheBestFirst(String question, String names) {
        assertThat(String.join(", ", found(question))).isEqualTo(names == null ? "" : names);
    }

    @Test
    void onlyAdministratorsFindTheManager() {
        assertThat(Place.find(Places.pages(Menu.of(Stream.of()), true), "manager", 5))
                .extracting(Place::name)
                .containsExactlyInAnyOrder("Admin", "Manager API");
    }

    @Test
    void tasksComeFirstUnlessSomethingIsAskedForByName() {
        Place task = new Place("Tasks", "Wake a node", "", "", "");
        Place node = new Place("Nodes", "Wakefield", "", "", "");
        Place job = new Place("Jobs", "detect-wake.py", "", "", "");
        assertThat(Places.ranked("wake", List.of(task), List.of(List.of(job), List.of(node))))
                .containsExactly(node, task, job);
    }

    @Test
    void questionsAboutThePastLeadToTheIncidents() {
        assertThat(Places.incidents("ws5 Last night").map(Place::address))
                .contains("alerts?view=history&text=ws5+Last+night");
        assertThat(Places.incidents("nightly.py")).isEmpty();
    }

    @Test
    void namesStayTextInAddresses() {
        assertThat(Places.rows("user=a&b #1")).isEqualTo("?q=user%3Da%26b+%231");
    }
}
