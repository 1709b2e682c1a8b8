package org.corelink.feature.alert;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.corelink.ui.context.Console;

/** The messages that the reader gets: about the own programs, and about the first result of a search. */
@Named
@RequestScoped
public class PersonalForm {
    private final AlertService alerts;
    private final String user;

    @Inject
    public PersonalForm(Console console, HttpServletRequest request) {
        alerts = console.get(AlertService.class);
        user = Objects.requireNonNullElse(request.getRemoteUser(), "");
    }

    /** Whether this console can send mail about the own programs. */
    public boolean isOffered() {
        return alerts.hasPersonal();
    }

    /** Whether the reader has turned it off. */
    public boolean isRefused() {
        return alerts.isRefused(user);
    }

    /** The searches that the reader watches, the newest first. */
    public List<Watch> getWatches() {
        return alerts.watches().watchedBy(user).stream().map(Watch::new).toList();
    }

    /** A watched search. */
    public record Watch(String query) {
        /** Relative URL of its results. */
        public String link() {
            return "./?view=gpus&q=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
        }
    }

    /** Whether the reader waits for the first result of a search. */
    public boolean rings(String query) {
        return alerts.rings(user, query);
    }
}
