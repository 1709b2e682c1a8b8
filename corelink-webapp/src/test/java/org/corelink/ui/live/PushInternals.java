package org.corelink.ui.live;

import org.apache.catalina.core.StandardWrapper;
import org.atmosphere.cpr.AtmosphereFramework;
import org.atmosphere.cpr.Broadcaster;
import org.corelink.server.TestingConsole;

/** Atmosphere's objects in an in-process console. */
final class PushInternals {
    private PushInternals() {}

    static AtmosphereFramework framework(TestingConsole console) {
        StandardWrapper live = (StandardWrapper) console.application().findChild("live");
        return ((LiveServlet) live.getServlet()).framework();
    }

    /** The messages for all open pages. */
    static Broadcaster channel(TestingConsole console) {
        return framework(console).getBroadcasterFactory().lookup(LiveServlet.PATH, true);
    }
}
