package org.corelink.server.tomcat;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.apache.catalina.Context;
import org.apache.catalina.Wrapper;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.net.NioEndpoint;
import org.corelink.server.EmbeddedTomcat;
import org.corelink.testing.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestingProtocolIT {
    private static final class NeverAnswers extends HttpServlet {
        private static final long serialVersionUID = 1L;

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) {
            request.startAsync().setTimeout(1);
        }
    }

    @Test
    void asynchronousRequestEndsAtItsLimit(@TempDir Path folder) throws Exception {
        RestingProtocol protocol = new RestingProtocol(new NioEndpoint());
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(folder.toString());
        tomcat.setConnector(new Connector(protocol));
        tomcat.getConnector().setPort(0);
        EmbeddedTomcat.limitToThisHost(tomcat);
        Context context = tomcat.addContext("", null);
        Wrapper servlet = Tomcat.addServlet(context, "never", new NeverAnswers());
        servlet.setAsyncSupported(true);
        servlet.addMapping("/");
        tomcat.start();
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI address = URI.create("http://127.0.0.1:" + protocol.getLocalPort() + "/");
            HttpRequest request =
                    HttpRequest.newBuilder(address).timeout(Eventually.PATIENCE).build();
            assertThat(client.send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(500);
        } finally {
            tomcat.stop();
            tomcat.destroy();
        }
    }
}
