package org.corelink.ui.page;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import org.corelink.shared.files.UnansweredException;

/** Explains an error without internal details of the server. */
@Named
@Dependent
public class ErrorPage {
    private static final int NOT_FOUND = 404;
    private static final Set<Integer> EXPLAINED = Set.of(400, 403, NOT_FOUND, 405, 429, 503);

    private final int status;
    private final String key;

    @Inject
    public ErrorPage(HttpServletRequest request) {
        status = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE) instanceof Integer code ? code : NOT_FOUND;
        boolean isUnanswered = request.getAttribute(RequestDispatcher.ERROR_EXCEPTION) instanceof Throwable failure
                && UnansweredException.in(failure).isPresent();
        key = isUnanswered ? "error.disk" : EXPLAINED.contains(status) ? "error." + status : "error.other";
    }

    public int getStatus() {
        return status;
    }

    /** Key of what it means here, in the message bundle; the key of its title has {@code .title} more. */
    public String getKey() {
        return key;
    }
}
