package org.corelink.node.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class SocketTableTest {
    @Test
    void rowsAreReadAndOtherLinesIgnored() {
        String text = """
              sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
               0: 0100007F:01BB 00000000:0000 0A 00000000:00000000 00:00000000 00000000    33        0 4242 1 ffff 100 0
             123: 00000000000000000000000001000000:B7FC 00000000000000000000000000000000:0000 07 00000000:00000000 00:00000000 00000000     0        0 99 2 ffff 0
              garbage
            """;
        assertThat(SocketTable.parse(text))
                .containsExactly(
                        new SocketTable.Row(InetAddress.ofLiteral("127.0.0.1"), 443, 0, 10, 33, 4242),
                        new SocketTable.Row(InetAddress.ofLiteral("::1"), 47_100, 0, 7, 0, 99));
    }

    @Test
    void mappedAddressIsThatOfVersion4() {
        String line = "   0: 0000000000000000FFFF00000100007F:2CAA 00000000000000000000000000000000:0000 0A"
                + " 00000000:00000000 00:00000000 00000000     0        0 7 1 ffff 100 0";
        assertThat(SocketTable.parse(line).getFirst().address()).isEqualTo(InetAddress.ofLiteral("127.0.0.1"));
    }
}
