package org.corelink.feature.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.corelink.cluster.Quantity;
import org.corelink.feature.admin.ClusterControl.MemberEntry;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.MemberState;
import org.corelink.shared.EnumWords;
import org.corelink.ui.context.Console;

/**
 * Status of a server, captured at a single moment.
 *
 * @param sections in the order of the page
 */
public record StatusReport(List<Section> sections) {
    private static final double BYTES_PER_MIB = 1_024 * 1_024;

    /**
     * Facts of one subject.
     *
     * @param name of the subject, a word
     * @param facts by name; a {@link Long} or a {@link String}
     */
    public record Section(String name, SequencedMap<String, Object> facts) {
        /** The facts as a page shows them. */
        public List<Fact> shown() {
            return facts.entrySet().stream()
                    .map(fact -> new Fact(
                            fact.getKey(),
                            fact.getValue() instanceof Long number
                                    ? inWords(fact.getKey(), number)
                                    : fact.getValue().toString()))
                    .toList();
        }

        /** The end of a name is the unit. */
        private static String inWords(String name, long number) {
            if (name.endsWith("Bytes")) {
                return Quantity.tenths(number / BYTES_PER_MIB) + " MiB";
            }
            if (name.endsWith("Seconds")) {
                return Quantity.duration(number).text();
            }
            return name.endsWith("Millis")
                    ? Quantity.age(Duration.ofMillis(number).toSeconds())
                    : Quantity.count(number);
        }
    }

    public record Fact(String name, String text) {}

    public StatusReport {
        sections = List.copyOf(sections);
    }

    static StatusReport of(Console console) {
        List<Section> sections = new ArrayList<>();
        sections.add(new Section(
                "server", new LinkedHashMap<>(console.get(ProcessControl.class).about())));
        sections.add(new Section(
                "process", new LinkedHashMap<>(console.get(ProcessControl.class).figures())));
        sections.add(connector(console));
        sections.add(cluster(console.get(ClusterControl.class)));
        sections.add(gossip(console.get(ClusterControl.class).gossip().counters()));
        return new StatusReport(sections);
    }

    private static Section connector(Console console) {
        SequencedMap<String, Object> facts = new LinkedHashMap<>();
        facts.put("name", console.get(ConnectorControl.class).name());
        facts.put("connections", console.get(ConnectorControl.class).connections());
        facts.put("sessions", (long) console.get(SessionControl.class).list().size());
        return new Section("connector", facts);
    }

    private static Section cluster(ClusterControl cluster) {
        List<MemberEntry> members = cluster.members();
        SequencedMap<String, Object> facts = new LinkedHashMap<>();
        Arrays.stream(MemberState.values())
                .forEach(state -> facts.put(
                        EnumWords.of(state),
                        members.stream()
                                .filter(member -> member.state() == state)
                                .count()));
        facts.put("traffic", cluster.traffic());
        return new Section("cluster", facts);
    }

    private static Section gossip(GossipCounters counters) {
        SequencedMap<String, Object> facts = new LinkedHashMap<>();
        facts.put("receivedDatagrams", counters.received());
        facts.put("receivedBytes", counters.receivedBytes());
        facts.put("acceptedDatagrams", counters.acceptedInAll());
        facts.put("rejectedDatagrams", counters.rejectedInAll());
        facts.put("sentDatagrams", counters.sentDatagrams());
        facts.put("sentBytes", counters.sentBytes());
        facts.put("sendFailures", counters.sendFailures());
        facts.put("faults", counters.faults());
        return new Section("gossip", facts);
    }
}
