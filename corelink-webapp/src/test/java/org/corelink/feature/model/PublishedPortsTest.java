package org.corelink.feature.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.owner.ProcessContainer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishedPortsTest {
    private static final ProcessContainer CONTAINER = new ProcessContainer("0123456789ab", "docker");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /usr/bin/docker-proxy -proto tcp -host-ip 0.0.0.0 -host-port 81 -container-ip 172.17.0.2 -container-port 8000 | /0.0.0.0:81
        /usr/bin/docker-proxy -proto udp -host-ip 0.0.0.0 -host-port 81 -container-ip 172.17.0.2 -container-port 8000 | none
        /usr/bin/docker-proxy -proto tcp -host-ip 0.0.0.0 -host-port 81 -container-ip 172.17.0.3 -container-port 8000 | none
        /usr/bin/docker-proxy -proto tcp -host-ip 0.0.0.0 -host-port 81 -container-ip 172.17.0.2 -container-port 8888 | none
        /usr/bin/docker-proxy -proto tcp -container-ip 172.17.0.2 -container-port 8000 -host-port                     | none
        /usr/bin/other -proto tcp -host-ip 0.0.0.0 -host-port 81 -container-ip 172.17.0.2 -container-port 8000        | none
        """)
    void portIsReadFromTheCommandLineOfItsProxy(String line, String address) {
        assertThat(PublishedPorts.forwarded(List.of(line.split(" ")), List.of("127.0.0.1", "172.17.0.2"), 8_000)
                        .map(Object::toString)
                        .orElse("none"))
                .isEqualTo(address);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {"8000/tcp":[{"HostIp":"0.0.0.0","HostPort":"8001"},{"HostIp":"::","HostPort":"8001"}]} | /0.0.0.0:8001
        {"8000/tcp":[{"HostIp":"127.0.0.1","HostPort":"8000"}],"9000/tcp":null}                 | /127.0.0.1:8000
        {"8000/tcp":[{"HostIp":"","HostPort":"8002"}]}                                          | /0.0.0.0:8002
        {"8000/tcp":null}                                                                       | none
        {"8000/tcp":[{"HostIp":"x","HostPort":"1"}]}                                            | none
        {}                                                                                      | none
        null                                                                                    | none
        """)
    void portIsReadFromTheDescriptionOfTheContainer(String ports, String address) throws Exception {
        List<Command> commands = new ArrayList<>();
        PublishedPorts published = new PublishedPorts((command, _) -> {
            commands.add(command);
            return new ProgramResult.Ended(command, 0, ports + "\n", "");
        });
        assertThat(published.of(CONTAINER, 8_000).map(Object::toString).orElse("none"))
                .isEqualTo(address);
        assertThat(commands)
                .singleElement()
                .asString()
                .startsWith("docker inspect --type=container")
                .endsWith(CONTAINER.id());
    }
}
