package org.corelink.node.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class XidTest {
    /** Of programs, corrected, or to be ignored; and a number that is not listed. */
    @Test
    void errorsWithoutAnActionNeedNoAdministrator() {
        assertThat(IntStream.of(13, 31, 43, 63, 92, 147, 148, 7)).noneMatch(Xid::needsAdministrator);
        assertThat(Xid.inWords(147)).isEqualTo("XID 147: NVLink error (TREX)");
    }

    /** The same number can mean a reset or nothing. */
    @Test
    void noResetIsAdvisedIfThatDependsOnDetails() {
        assertThat(IntStream.of(74, 109, 144, 145, 146, 149, 155))
                .extracting(Xid::actionOf)
                .containsOnly(Xid.Action.LOG);
    }

    @Test
    void errorsOfTheGpuNeedAReset() {
        assertThat(IntStream.of(46, 48, 62, 64, 95, 110, 119, 120, 136, 140, 143, 150, 156, 158))
                .extracting(Xid::actionOf)
                .containsOnly(Xid.Action.RESET);
    }
}
