package org.corelink.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SuspendWatchTest {
    private final List<String> calls = new ArrayList<>();
    private final Set<String> failing = new HashSet<>();
    private boolean isPreparing;
    private final SuspendWatch watch =
            new SuspendWatch(FakeLogind::new, () -> calls.add("leave"), () -> call("rejoin"));

    private final class FakeLogind implements SuspendWatch.Logind {
        @Override
        public boolean isPreparingForSleep() throws IOException {
            if (failing.contains("bus")) {
                throw new IOException("connection reset");
            }
            return isPreparing;
        }

        @Override
        public void delaySleep() throws IOException {
            call("lock");
        }

        @Override
        public void allowSleep() {
            calls.add("unlock");
        }

        @Override
        public boolean awaitSignal(Duration timeout) {
            return true;
        }

        @Override
        public void close() {
            calls.add("close");
        }
    }

    private void call(String name) throws IOException {
        if (failing.contains(name)) {
            throw new IOException(name + " failed");
        }
        calls.add(name);
    }

    private List<String> step(boolean preparing) {
        calls.clear();
        isPreparing = preparing;
        assertThat(watch.step()).isEqualTo(!failing.contains("bus"));
        return calls;
    }

    @Test
    void nodeLeavesBeforeEachSleepAndRejoinsAfterIt() {
        assertThat(step(false)).containsExactly("lock");
        for (int sleep = 0; sleep < 2; sleep++) {
            assertThat(step(false)).isEmpty();
            assertThat(step(true)).containsExactly("leave", "unlock");
            assertThat(step(true)).doesNotContain("leave");
            assertThat(step(false)).containsExactly("rejoin", "lock");
        }
    }

    @Test
    void nodeStillLeavesIfTheLockIsRefused() {
        failing.add("lock");
        assertThat(step(false)).isEmpty();
        assertThat(step(true)).contains("leave");
        assertThat(step(false)).containsExactly("rejoin");
    }

    @Test
    void nodeDoesNotStayAwayIfTheBusFails() {
        step(true);
        failing.add("bus");
        assertThat(step(true)).containsExactly("close", "rejoin");
        failing.clear();
        assertThat(step(false)).containsExactly("lock");
    }

    @Test
    void failedRejoinIsRetried() {
        step(true);
        failing.add("rejoin");
        assertThat(step(false)).doesNotContain("rejoin");
        failing.clear();
        assertThat(step(false)).containsExactly("rejoin");
    }
}
