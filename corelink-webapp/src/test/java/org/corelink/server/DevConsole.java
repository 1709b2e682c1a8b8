package org.corelink.server;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.catalina.webresources.DirResourceSet;
import org.apache.catalina.webresources.StandardRoot;
import org.corelink.ui.page.Assets;

/**
 * The server for development: run or debug {@link #main} in an IDE. It serves pages, scripts and styles straight from
 * {@code src/main/webapp}, so an edit shows up on reload. It accepts only local connections, and keeps its data in
 * {@code target/dev-console}.
 */
public final class DevConsole {
    private DevConsole() {}

    /** Optional arguments: the number of simulated nodes (8), and the port (8443). */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        int nodes = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 8;
        TestingConsole console = builder(
                        BuiltWar.MODULE.resolve("target/dev-console"), BuiltWar.MODULE.resolve("src/main/webapp"))
                .simulatedNodes(nodes)
                .set("CORELINK_PORT", arguments.length > 1 ? arguments[1] : "8443")
                .start();
        System.out.printf(
                "%nOpen %s and sign in as admin, operator or viewer with the password %s%n",
                console.address(), MadeUpAccounts.PASSWORD);
        Thread.currentThread().join();
    }

    /** A console that reloads the files in {@code pages}. */
    static TestingConsole.Builder builder(Path directory, Path pages) throws IOException {
        return TestingConsole.builder(Files.createDirectories(directory))
                .name("dev")
                .set("CORELINK_WEBAPP", pages.toString())
                .customizeApplication(DevConsole::reloadEditedFiles);
    }

    private static void reloadEditedFiles(Context application) {
        Path site = BuiltWar.MODULE.resolveSibling("src/site");
        StandardRoot files = new StandardRoot(application);
        files.setCachingAllowed(false);
        files.addPostResources(new DirResourceSet(
                files, "/WEB-INF/manual", site.resolve("markdown").toString(), "/"));
        files.addPostResources(
                new DirResourceSet(files, "/docs", site.resolve("resources").toString(), "/"));
        application.setResources(files);
        application.addParameter("jakarta.faces.FACELETS_REFRESH_PERIOD", "0");
        application.getPipeline().addValve(new AssetTagReset());
    }

    /** Browsers cache assets forever under a hash of their content, which the server normally computes once. */
    private static final class AssetTagReset extends ValveBase {
        AssetTagReset() {
            super(true);
        }

        @Override
        public void invoke(Request request, Response response) throws IOException, ServletException {
            if (!request.getServletPath().startsWith(Assets.FOLDER)) {
                request.getServletContext().removeAttribute(Assets.class.getName());
            }
            getNext().invoke(request, response);
        }
    }
}
