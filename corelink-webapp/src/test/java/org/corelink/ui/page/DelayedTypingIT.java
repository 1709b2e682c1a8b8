package org.corelink.ui.page;

import org.corelink.testing.NeedsBrowser;

/** On a slow connection. It's a class of its own, so that both run in parallel. */
@NeedsBrowser
class DelayedTypingIT extends TypingMatrix {
    @Override
    int delay() {
        return Typist.SLOW;
    }
}
