package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetupPlanTest {
    private static final String RUNNING =
            "version=0.03.2 ActiveState=active UnitFileState=enabled server=yes busy-port=443"
                    + " state={\"node\":\"NAME\",\"url\":\"u\",\"mode\":\"sealed\"} cluster=1";

    /** Each node has facts that differ from those of a bare machine. */
    private static SetupPlan plan(String... changes) {
        List<NodeFacts> nodes = new ArrayList<>();
        for (String change : changes) {
            String name = "ws" + (nodes.size() + 1);
            String facts = "name=NAME architecture=amd64 glibc=35 free=9000 gossip-port=47100 time=1000 "
                    + change.replace("RUNNING", RUNNING);
            nodes.add(NodeFacts.parse(
                    name, List.of(facts.replace("NAME", name).split(" ", -1)), Instant.ofEpochSecond(1000)));
        }
        return new SetupPlan(
                nodes, List.of(new PackageFile(Path.of("p.deb"), "0.03.2", "amd64", 35)), "corelink setup ws1 ws2");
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
        bare               | RUNNING issuer=ws1               | never replaces a CA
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
        RUNNING            | RUNNING issuer=ws1 state=                       | restart the service
        RUNNING            | RUNNING issuer=ws1 UnitFileState=disabled       | enable and start the service
        RUNNING issuer=ws7 | RUNNING issuer=ws7 version=0.03.1 older=yes     | upgrade from 0.03.1 to 0.03.2
        """)
    void otherNodesOnlyGetWhatTheyLack(String first, String second, String steps) {
        SetupPlan plan = plan(first, second);
        assertThat(plan.problems((_, command) -> command)).isEmpty();
        assertThat(plan.describe(plan.nodes().getLast())).isEqualTo(steps);
    }

    @Test
    void existingCaStaysWhateverTheOrder() {
        assertThat(plan("bare", "cluster=1 joining=yes", "RUNNING").caNode())
                .map(NodeFacts::target)
                .contains("ws3");
    }
}
