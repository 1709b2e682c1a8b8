package org.corelink.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IsolatedSourceTest {
    private static int read(IsolatedSource<Integer> source, Duration timeout) {
        source.start();
        return source.await(System.nanoTime() + timeout.toNanos());
    }

    @Test
    void lastValueStandsInForTwoFailuresAndThenIsUnknown() {
        Iterator<String> texts = List.of("7", "x", "x", "x", "8").iterator();
        IsolatedSource<Integer> source = new IsolatedSource<>("a number", () -> Integer.valueOf(texts.next()), -1);
        assertThat(Stream.generate(() -> read(source, Duration.ofMinutes(1))).limit(5))
                .containsExactly(7, 7, 7, -1, 8);
    }

    @Test
    void hungReadIsNotStartedAgain() {
        CompletableFuture<Integer> response = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        IsolatedSource<Integer> source =
                new IsolatedSource<>("a number", () -> calls.incrementAndGet() + response.join(), -1);
        assertThat(read(source, Duration.ZERO)).isEqualTo(-1);
        assertThat(read(source, Duration.ZERO)).isEqualTo(-1);
        response.complete(10);
        assertThat(source.await(System.nanoTime() + Duration.ofMinutes(1).toNanos()))
                .isEqualTo(11);
    }
}
