package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    @Test
    void onlyLargeResponsesAreRefusedAndOnlyUntilOthersFinish() {
        MemoryBudget budget = new MemoryBudget(2);
        try (var _ = budget.take(2 << 20)) {
            assertThatThrownBy(() -> budget.take(1 << 20))
                    .isInstanceOf(LimitException.class)
                    .hasMessageContaining("2 MiB");
            assertThatCode(() -> budget.take(1_000).close()).doesNotThrowAnyException();
        }
        assertThatCode(() -> budget.take(3 << 20).close()).doesNotThrowAnyException();
    }
}
