package org.corelink.ui.page;

import org.corelink.testing.NeedsBrowser;

/** The same on a slow connection. It's a class of its own, so that both run in parallel. */
@NeedsBrowser
class DelayedTypingIT extends TypingMatrixIT {
    @Override
    int delay() {
        return Typist.SLOW;
    }

    /** This isn't a test here, because it doesn't depend on the delay. */
    @Override
    void pagesHaveAllFields() {}
}
