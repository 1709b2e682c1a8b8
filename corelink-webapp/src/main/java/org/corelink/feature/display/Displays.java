package org.corelink.feature.display;

import jakarta.servlet.http.HttpServlet;
import java.util.List;
import java.util.Map;
import org.corelink.shared.Impure;
import org.corelink.ui.Feature;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.manager.AdminCommand;

/** Wall displays, which show the start page without a sign-in. */
@Impure
public final class Displays implements Feature {
    private final Console console;

    /** The displays of this console, whose {@link DisplayLinks} exist when its commands are asked for. */
    public Displays(Console console) {
        this.console = console;
    }

    @Override
    public List<AdminCommand> commands() {
        return DisplayCommands.of(
                console.get(DisplayLinks.class), console.get(ConsoleFacts.class).node());
    }

    @Override
    public Map<String, HttpServlet> servlets() {
        return Map.of(DisplayLink.PATH, new DisplayServlet());
    }
}
