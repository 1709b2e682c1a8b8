package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.cluster.People.Person;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.owner.ProcessUser;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.node.usage.UserUsage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The people of a cluster whose nodes have a GPU each. */
public class PeopleTest {
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

    /** An online node with processes of these users on its GPU, each of 1 GiB. {@code "anna?"} is a guess. */
    public static NodeView node(String name, @Nullable List<UserUsage> usage, String... users) {
        List<GpuProcess> processes = Stream.of(users)
                .map(user -> new GpuProcess(7, GpuProcess.Type.COMPUTE, 1_024, owner(user)))
                .toList();
        Gpu gpu = new Gpu(
                GpuInventory.of(0, "H100", PcieLink.UNKNOWN),
                new GpuReading(Map.of(), null, processes),
                GpuCondition.WORKING);
        NodeView node = Views.with(Views.node(name, 97), List.of(gpu), null);
        return new NodeView(
                node.id(),
                name,
                false,
                MemberState.ONLINE,
                "",
                false,
                false,
                "",
                0,
                node.state().withUsage(usage));
    }

    private static GpuProcess.Owner owner(String user) {
        GpuProcess.Owner owner = GpuProcess.Owner.ofProgram(user, "train.py", null);
        return user.endsWith("?") ? owner.of(new ProcessUser(user.replace("?", ""), Evidence.MOUNTED)) : owner;
    }

    @Test
    void gpusOnWhichAUserIsOnlyGuessedAreCounted() {
        People people = People.of(
                Views.view(
                        1, node("a", null, "anna?", "ben"), node("b", null, "anna?", "anna"), node("c", null, "anna")),
                NOW);
        assertThat(people.people()).extracting(Person::gpus).containsExactly(3, 1);
        assertThat(people.people()).extracting(Person::guessedGpus).containsExactly(1, 0);
    }

    private static List<String> names(Person person) {
        return person.nodes().stream().map(NodeView::name).toList();
    }

    @Test
    void hoursOfAllNodesAddUpForEachUser() {
        People people = People.of(
                Views.view(
                        1,
                        node(
                                "a",
                                List.of(new UserUsage("anna", 60, 600, 30), new UserUsage("ben", 5, 900, 0)),
                                "anna",
                                "anna"),
                        node("b", List.of(new UserUsage("anna", 40, 400, 70)), "anna", "chen"),
                        node("c", null)),
                NOW);
        assertThat(people.nodes()).isEqualTo(3);
        assertThat(people.publishing()).isEqualTo(2);
        assertThat(people.people()).extracting(Person::name).containsExactly("anna", "chen", "ben");
        Person anna = people.people().getFirst();
        assertThat(anna.gpus()).isEqualTo(2);
        assertThat(anna.memoryMiB()).isEqualTo(3_072);
        assertThat(anna.usage()).isEqualTo(new UserUsage("anna", 100, 1_000, 100));
        assertThat(names(anna)).containsExactly("a", "b");
        assertThat(people.people().get(1).usage()).as("chen has just begun").isNull();
        assertThat(people.people().getLast().gpus()).isZero();
        assertThat(people.people().getLast().memoryMiB()).isNull();
    }

    @Test
    void hoursStayWhileTheirNodeIsGone() {
        NodeView node = Views.since(
                Views.with(node("a", List.of(new UserUsage("anna", 60, 600, 30)), "anna"), MemberState.DOWN, ""), NOW);
        Person anna = new Person("anna", 0, null, new UserUsage("anna", 60, 600, 30), true, List.of(node), 0);
        assertThat(People.of(Views.view(1, node), NOW.plusSeconds(3_600)))
                .isEqualTo(new People(List.of(anna), 0, 0, List.of(node)));
        assertThat(People.usage(node, NOW.plusSeconds(2 * 86_400)))
                .containsExactly(new UserUsage("anna", 0, 600, 30, 0));
        assertThat(People.of(Views.view(1, node), NOW.plusSeconds(8 * 86_400)))
                .isEqualTo(new People(List.of(), 0, 0, List.of()));
    }
}
