package org.corelink.ui.page;

import jakarta.faces.application.ResourceHandler;
import jakarta.faces.application.ResourceHandlerWrapper;
import jakarta.faces.context.FacesContext;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;
import org.primefaces.component.datatable.DataTable;
import org.primefaces.component.datatable.DataTableRenderer;

/**
 * Renders the data table of PrimeFaces without its scripts and styles. They have 232 kB compressed, but the whole first
 * visit to the console takes 48 kB. The server sorts, filters and pages the table, and {@code live.js} updates it.
 */
@Impure
public final class PrimeFacesWithoutScripts {
    private PrimeFacesWithoutScripts() {}

    /** Leaves out the files of PrimeFaces. */
    public static final class Resources extends ResourceHandlerWrapper {
        /** Wraps the handler of Faces. */
        public Resources(ResourceHandler wrapped) {
            super(wrapped);
        }

        @Override
        public boolean isResourceRendered(FacesContext context, String name, @Nullable String library) {
            return "primefaces".equals(library) || super.isResourceRendered(context, name, library);
        }
    }

    /** A data table without the script that starts its widget. */
    public static final class Table extends DataTableRenderer {
        @Override
        protected void encodeScript(FacesContext context, DataTable table) {}
    }
}
