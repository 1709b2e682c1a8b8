package org.corelink.job.kill;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.regex.Pattern;
import org.corelink.ui.page.node.ProcessLine;
import org.jspecify.annotations.Nullable;

/** The command by which a person ends a process of their own, to copy to a terminal. */
@Named
@RequestScoped
public class EndCommand {
    /** Any node can call itself anything, and this text is run by a shell. */
    private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,252}");

    private final @Nullable String user;

    /** For the person who asks. */
    @Inject
    public EndCommand(HttpServletRequest request) {
        this(request.getRemoteUser());
    }

    EndCommand(@Nullable String user) {
        this.user = user;
    }

    /** The command for a process; empty if it is not the person's own, if that is only a guess, or the name of its node is no host name. */
    public String of(ProcessLine process, String host) {
        return process.user().equals(user)
                        && !process.isGuess()
                        && HOST_NAME.matcher(host).matches()
                ? "ssh " + host + " kill " + process.pid()
                : "";
    }
}
