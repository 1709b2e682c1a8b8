package org.corelink.server.tomcat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.coyote.Processor;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioEndpoint;
import org.corelink.shared.LoggedTask;

/** HTTP whose timers seldom wake an idle node. Tomcat's default is three wake-ups a second. */
final class RestingProtocol extends Http11NioProtocol {
    /** Without any traffic, a silent connection is closed up to this time after its limit. */
    private static final long POLL_MILLIS = 5_000;

    private final Set<Processor> waiting = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    RestingProtocol(NioEndpoint endpoint) {
        super(endpoint);
        setSelectorTimeout(POLL_MILLIS);
    }

    @Override
    protected void startAsyncTimeout() {
        // Tomcat's timer cannot be stopped and started again. The timer below only runs while asynchronous requests
        // wait.
    }

    @Override
    public void addWaitingProcessor(Processor processor) {
        super.addWaitingProcessor(processor);
        waiting.add(processor);
        schedule();
    }

    @Override
    public void removeWaitingProcessor(Processor processor) {
        super.removeWaitingProcessor(processor);
        waiting.remove(processor);
    }

    private void schedule() {
        if (!waiting.isEmpty() && isScheduled.compareAndSet(false, true)) {
            var _ = getUtilityExecutor()
                    .schedule(new LoggedTask("Checking for waiting requests", this::endOverdue), 1, TimeUnit.SECONDS);
        }
    }

    private void endOverdue() {
        isScheduled.set(false);
        schedule();
        long now = System.currentTimeMillis();
        waiting.forEach(processor -> processor.timeoutAsync(now));
    }
}
