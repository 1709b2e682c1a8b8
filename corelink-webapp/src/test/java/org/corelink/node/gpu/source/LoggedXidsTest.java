package org.corelink.node.gpu.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LoggedXidsTest {
    @Test
    void errorsThatNeedAResetAreFoundByCard() {
        LoggedXids log = new LoggedXids("""
            <6>[    1.000000] NVRM: loading NVIDIA UNIX x86_64 Kernel Module  535.216.01
            <4>[  812.100000] NVRM: Xid (PCI:0000:3b:00): 31, pid=4711, name=python, Ch 00000008
            <4>[  912.100000] NVRM: Xid (PCI:0000:41:00): 48, pid='<unknown>', name=<unknown>, An uncorrectable double bit error
            <4>[  912.200000] NVRM: Xid (PCI:0000:41:00 GPU-I:05): 94, pid=7194, Contained: SM (0x1).
            <4>[  913.100000] NVRM: Xid (PCI:0000:5e:00): 95, pid=7194, Uncontained: FBHUB. RST: Yes, D-RST: No
            <4>[  999.000000] NVRM: Xid (PCI:000A:C1:00): 48, pid=1, name=python, DBE (double bit error)
            """);
        assertThat(List.of("0000:3b:00.0", "0000:41:00.0", "0000:42:00.0", "0000:5e:00.0", "000a:c1:00.0"))
                .filteredOn(slot -> log.last(slot).isCounted())
                .containsExactlyInAnyOrder("0000:41:00.0", "0000:5e:00.0", "000a:c1:00.0");
    }

    @Test
    void cardsOfThisHostAreNotCondemnedWithoutAnError() {
        assertThat(LoggedXids.read().last("0000:ff:00.0")).isEqualTo(LoggedXids.Entry.NONE);
    }
}
