package org.corelink.server;

import java.util.Map;
import org.apache.catalina.Wrapper;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.startup.ContextConfig;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.JarScanFilter;
import org.apache.tomcat.JarScanType;
import org.apache.tomcat.JarScanner;
import org.apache.tomcat.JarScannerCallback;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.signin.ConsoleAuthenticator;
import org.corelink.server.signin.ConsoleSessions;
import org.corelink.server.signin.LoginService;
import org.corelink.server.signin.SessionCookie;
import org.corelink.server.tomcat.AbortValve;
import org.corelink.server.tomcat.ClassPathLoader;
import org.corelink.server.tomcat.StaticFiles;

/** The web application as Tomcat sees it: the exploded WAR, its realm, its sessions. */
final class ConsoleContext {
    private ConsoleContext() {}

    /** A context that is not started yet. */
    static StandardContext of(ServerConfig config, Tomcat tomcat, LoginService login) {
        StandardContext context = new StandardContext();
        context.setName(config.settings().access().path().text());
        context.setPath(config.settings().access().path().text());
        // PathValve does so, and its answers have all headers.
        context.setMapperContextRootRedirectEnabled(false);
        context.setDocBase(config.webapp().toString());
        context.setLoader(new ClassPathLoader());
        context.setParentClassLoader(ConsoleContext.class.getClassLoader());
        context.setJarScanner(new NoScan());
        // Atmosphere's own initializers look for annotated classes; the channel is registered by Wiring instead.
        context.setContainerSciFilter("org\\.atmosphere\\.");
        context.addLifecycleListener(webXml(tomcat, login));
        context.setFailCtxIfServletStartFails(true);
        context.setRealm(login.realm());
        sessions(context, login);
        staticFiles(context);
        context.getPipeline().addValve(new AbortValve());
        return context;
    }

    private static ContextConfig webXml(Tomcat tomcat, LoginService login) {
        ContextConfig webXml = new ContextConfig();
        webXml.setDefaultWebXml(tomcat.noDefaultWebXmlPath());
        ConsoleAuthenticator authenticator = new ConsoleAuthenticator(login);
        // SecurityHeadersValve sets Cache-Control.
        authenticator.setDisableProxyCaching(false);
        webXml.setCustomAuthenticators(Map.of("FORM", authenticator));
        return webXml;
    }

    private static void sessions(StandardContext context, LoginService login) {
        // ConsoleCookies names the cookie when the id of the node is known.
        context.setSessionCookiePath(context.getPath().isEmpty() ? "/" : context.getPath());
        context.setUseHttpOnly(true);
        context.setCookieProcessor(new SessionCookie.Processor(context));
        context.setManager(new ConsoleSessions(login.sessions()));
    }

    private static void staticFiles(StandardContext context) {
        Wrapper files = Tomcat.addServlet(context, "default", new StaticFiles());
        // The kernel could send a large file by itself, but not compress it.
        files.addInitParameter("sendfileSize", "-1");
        files.setLoadOnStartup(1);
        files.addMapping("/");
        Tomcat.addDefaultMimeTypeMappings(context);
    }

    /** Everything is named in web.xml or by service files; looking into each jar would only cost start-up time. */
    private static final class NoScan implements JarScanner {
        private JarScanFilter filter = (type, name) -> false;

        @Override
        public void scan(JarScanType type, jakarta.servlet.ServletContext context, JarScannerCallback callback) {
            // Nothing to find.
        }

        @Override
        public JarScanFilter getJarScanFilter() {
            return filter;
        }

        @Override
        public void setJarScanFilter(JarScanFilter newFilter) {
            filter = newFilter;
        }
    }
}
