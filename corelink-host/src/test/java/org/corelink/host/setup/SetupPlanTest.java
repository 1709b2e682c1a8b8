package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupPlanTest {
    private static final String RUNNING =
            "version=0.03.2 ActiveState=active UnitFileState=enabled server=yes busy-port=443"
                    + " state={\"node\":\"NAME\",\"url\":\"u\",\"mode\":\"sealed\"} cluster=1";

    /** Each node has facts that differ from those of a bare machine. */
    private static SetupPlan plan(String... changes) {
        return plan(false, changes);
    }

    private static SetupPlan plan(boolean replacesCa, String... changes) {
        List<NodeFacts> nodes = new ArrayList<>();
        for (String change : changes) {
            String name = "ws" + (nodes.size() + 1);
            String facts = "name=NAME architecture=amd64 glibc=35 free=9000 gossip-port=47100 time=1000 "
                    + change.replace("RUNNING", RUNNING);
            nodes.add(NodeFacts.parse(
                    name, List.of(facts.replace("NAME", name).split(" ", -1)), Instant.ofEpochSecond(1000)));
        }
        return new SetupPlan(
                nodes,
                List.of(new PackageFile(Path.of("p.deb"), "0.03.2", "amd64", 35)),
                "corelink setup ws1 ws2",
                replacesCa,
                Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        bare               | architecture=arm64               | ws2: It needs a package for arm64
        bare               | glibc=31                         | ws2: It has glibc 2.31
        bare               | free=499                         | ws2: It needs 500 MiB
        bare               | free=                            | ws2: It needs 500 MiB
        bare               | time=1400                        | ws2: Its clock differs
        time=600           | bare                             | ws1: Its clock differs
        bare               | name=WS1.lab                     | ws2: It has the same hostname as ws1
        bare               | server=yes                       | ws2: CoreLink already runs there
        bare               | busy-gossip-port=47101           | ws2: Another program uses UDP port 47101
        bare               | gossip=unencrypted               | ws2: Its /etc/corelink.conf sets gossip
        bare               | gossip-port=5000                 | ws2: It uses gossip-port 5000
        bare               | UnitFileState=enabled            | ws2: Its service isn't from the package
        bare               | version=1 UnitFileState=masked   | ws2: Its service is masked
        bare               | version=0 older=yes wish=hold    | ws2: Its package is on hold
        bare               | version=1 newer=yes damaged=yes  | never downgrades
        RUNNING            | RUNNING cluster=2                | separate encrypted clusters: ws1; ws2
        bare               | RUNNING issuer=ws1               | replace it: corelink setup ws1 ws2 --new-ca
        RUNNING issuer=ws7 | bare                             | Name it too: corelink setup ws1 ws2 ws7
        """)
    void obstaclesAreNamed(String first, String second, String problem) {
        assertThat(plan(first, second).problems((_, command) -> command))
                .singleElement()
                .asString()
                .contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        bare               | time=1100                                       | install 0.03.2 and join
        time=9000          | time=9000                                       | install 0.03.2 and join
        bare               | RUNNING                                         | nothing to do
        RUNNING            | RUNNING issuer=ws1 free=1 architecture=arm64    | nothing to do
        RUNNING            | RUNNING issuer=ws1 gossip=encrypted             | nothing to do
        RUNNING            | RUNNING issuer=ws1 version=0.04.0 newer=yes     | nothing to do (it keeps its newer version 0.04.0)
        RUNNING            | RUNNING joining=yes                             | join
        RUNNING roles=1 alerts=1 | bare                                      | install 0.03.2, join, copy ws1's roles, and copy ws1's alert settings
        RUNNING roles=1 alerts=1 | RUNNING issuer=ws1                        | copy ws1's alert settings
        RUNNING roles=1 alerts=9 | roles=5 alerts=5                          | install 0.03.2 and join
        RUNNING roles=1          | role-groups=corelink-admin                | install 0.03.2 and join
        RUNNING alerts=1 local-alerts=yes | RUNNING issuer=ws1               | nothing to do
        RUNNING            | RUNNING issuer=ws1 state=                       | restart the service
        RUNNING            | RUNNING issuer=ws1 UnitFileState=disabled       | enable and start the service
        RUNNING issuer=ws7 | RUNNING issuer=ws7 version=0.03.1 older=yes     | upgrade from 0.03.1 to 0.03.2
        """)
    void otherNodesOnlyGetWhatTheyLack(String first, String second, String steps) {
        SetupPlan plan = plan(first, second);
        assertThat(plan.problems((_, command) -> command)).isEmpty();
        assertThat(plan.describe(plan.nodes().getLast(), Optional.empty())).isEqualTo(steps);
    }

    @Test
    void existingCaStaysWhateverTheOrder() {
        assertThat(plan("bare", "cluster=1 joining=yes", "RUNNING").caNode())
                .map(NodeFacts::target)
                .contains("ws3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        bare                   | RUNNING issuer=ws1                                        | create the cluster's CA | join the new CA
        addresses=10.0.0.1     | RUNNING issuer=ws1 responding-ca=10.0.0.1                 | create the cluster's CA | join the new CA
        RUNNING issuer=ws7     | RUNNING issuer=ws7                                        | replace the lost CA     | join the new CA
        RUNNING cluster=2      | RUNNING issuer=ws1                                        | nothing to do           | join the new CA
        RUNNING has-new-ca=yes | RUNNING issuer=ws1                                        | nothing to do           | nothing to do
        """)
    void aNewCaIsCreatedOnce(String first, String second, String firstSteps, String secondSteps) {
        SetupPlan plan = plan(true, first, second);

        assertThat(plan.problems((_, command) -> command)).isEmpty();
        assertThat(plan.describe(plan.nodes().getFirst(), Optional.empty())).endsWith(firstSteps);
        assertThat(plan.describe(plan.nodes().getLast(), Optional.empty())).isEqualTo(secondSteps);
        assertThat(plan.warnings((_, command) -> command))
                .singleElement()
                .asString()
                .contains("browsers will need");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        RUNNING            | RUNNING issuer=ws1                        | CA is on ws1, and it works
        RUNNING issuer=ws2 | RUNNING                                   | CA is on ws2, and it works
        bare               | RUNNING issuer=ws7 responding-ca=10.0.0.7 | ws7 is still online
        bare               | RUNNING issuer=ws7 PEER                   | ws7 is still online
        bare               | RUNNING issuer=ws1 PEER                   | would cut off ws7
        """)
    void aNewCaNeverCutsOffAnOnlineNode(String first, String second, String problem) {
        String peer =
                "state={\"node\":\"NAME\",\"url\":\"u\",\"peers\":[{\"name\":\"ws7\",\"address\":\"10.0.0.7\",\"joined\":true}]}";

        assertThat(plan(true, first, second.replace("PEER", peer)).problems((_, command) -> command))
                .singleElement()
                .asString()
                .contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        uid/anna=1001 home-owner/anna=1002 | uid/anna=1002 home-owner/anna=1002 | run: ws1: sudo usermod --uid 1002 anna
        uid/anna=1001 network-mount=yes    | uid/anna=1002 uid/ben=1001         | Choose a UID that is free
        uid/anna=1001 home-owner/anna=1001 | uid/anna=1002 home-owner/anna=1002 |
        uid/anna=1001 network-mount=yes    | uid/anna=1001 uid/ben=1002         |
        RUNNING role-groups=corelink-admin | bare                               | every account can sign in there
        RUNNING alerts=1 local-alerts=yes  | bare                               | aren't copied to ws2
        RUNNING issuer=ws7                 | RUNNING issuer=ws7                 | replace it: corelink setup ws1 ws2 --new-ca
        RUNNING issuer=ws7 responding-ca=x | RUNNING issuer=ws7                 |
        """)
    void warningsDoNotStopSetup(String first, String second, @Nullable String warning) {
        SetupPlan plan = plan(first, second);
        List<String> warnings = plan.warnings((node, command) -> node.target() + ": " + command);

        assertThat(plan.problems((_, command) -> command)).isEmpty();
        assertThat(warnings).hasSize(warning == null ? 0 : 1).allMatch(text -> text.contains(String.valueOf(warning)));
    }
}
