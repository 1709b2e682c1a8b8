package org.corelink.ui.page;

import jakarta.servlet.http.HttpServletRequest;
import org.corelink.shared.Impure;

/** The query of a request, as it was sent. */
@Impure
public final class RequestQuery {
    private RequestQuery() {}

    public static String appendTo(String path, HttpServletRequest request) {
        String query = request.getQueryString();
        return query == null ? path : path + "?" + query;
    }
}
