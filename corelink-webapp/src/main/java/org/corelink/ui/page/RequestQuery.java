package org.corelink.ui.page;

import jakarta.servlet.http.HttpServletRequest;

/** The query of a request, as it was sent. */
public final class RequestQuery {
    private RequestQuery() {}

    public static String appendTo(String path, HttpServletRequest request) {
        String query = request.getQueryString();
        return query == null ? path : path + "?" + query;
    }
}
