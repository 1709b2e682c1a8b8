package org.corelink.ui.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;

/** The address of a page that another page has replaced. */
@Named
@RequestScoped
public class FormerPage {
    private final HttpServletRequest request;

    @Inject
    public FormerPage(HttpServletRequest request) {
        this.request = request;
    }

    /** Redirects to the page at this address, with all parameters. */
    public void leadTo(String page) throws IOException {
        ExternalContext answer = FacesContext.getCurrentInstance().getExternalContext();
        answer.redirect(RequestQuery.appendTo(request.getContextPath() + "/" + page, request));
    }
}
