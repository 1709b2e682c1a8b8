package org.corelink.ui.live;

import java.util.function.BooleanSupplier;
import org.atmosphere.cpr.Action;
import org.atmosphere.cpr.AtmosphereConfig;
import org.atmosphere.cpr.AtmosphereResource;
import org.atmosphere.interceptor.IdleResourceInterceptor;
import org.corelink.shared.Impure;

/** Closes channels that accept no messages, as the library does, and forgets closed ones. Its timer only runs while pages are open. */
@Impure
final class LostPages extends IdleResourceInterceptor {
    private static final long OFF = -1;

    private final Runnable forgetClosedPages;

    private long limitMillis = OFF;
    private boolean hasNewPage;
    private BooleanSupplier isEmpty = () -> true;

    LostPages(Runnable forgetClosedPages) {
        this.forgetClosedPages = forgetClosedPages;
    }

    @Override
    public synchronized void configure(AtmosphereConfig config) {
        isEmpty = () -> config.resourcesFactory().findAll().isEmpty();
        super.configure(config);
        limitMillis = maxInactiveTime();
    }

    @Override
    public synchronized Action inspect(AtmosphereResource page) {
        hasNewPage = true;
        if (maxInactiveTime() == OFF) {
            maxInactiveTime(limitMillis);
        }
        return super.inspect(page);
    }

    @Override
    protected void idleResources() {
        synchronized (this) {
            // The library lists a new page a moment after it was inspected.
            if (!hasNewPage && isEmpty.getAsBoolean()) {
                maxInactiveTime(OFF);
            }
            hasNewPage = false;
        }
        // Without the lock, because closing a channel can take long.
        super.idleResources();
        forgetClosedPages.run();
    }
}
