package org.corelink.server;

import org.apache.coyote.Processor;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioEndpoint;

/** HTTP whose timers seldom wake an idle node. Tomcat's default is three wake-ups a second. */
final class RestingProtocol extends Http11NioProtocol {
    /** Without any traffic, a silent connection is closed up to this time after its limit. */
    private static final long POLL_MILLIS = 5_000;

    RestingProtocol(NioEndpoint endpoint) {
        super(endpoint);
        setSelectorTimeout(POLL_MILLIS);
    }

    @Override
    public synchronized void addWaitingProcessor(Processor processor) {
        super.addWaitingProcessor(processor);
        super.startAsyncTimeout();
    }

    /** Tomcat calls this every minute. The timer for asynchronous requests only runs while such requests wait. */
    @Override
    protected synchronized void startAsyncTimeout() {
        if (getWaitingProcessorCount() > 0) {
            super.startAsyncTimeout();
        } else {
            stopAsyncTimeout();
        }
    }
}
