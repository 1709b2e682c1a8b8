package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.shared.tls.SiteCertificate.PemFiles;
import org.corelink.testing.FreePorts;

/** A web server of Debian as a process of its own, in front of a console, with the settings that the manual prints. */
final class ReverseProxy implements AutoCloseable {
    private static final Path MANUAL = Path.of("../src/site/markdown/proxy.md");

    private final Process process;
    private final int port;

    private ReverseProxy(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /** The web servers that the manual describes. */
    enum Kind {
        /** nginx. */
        NGINX("nginx", "^    location /corelink/ \\{$.*?^    }$", """
            daemon off;
            worker_processes 1;
            pid FOLDER/nginx.pid;
            error_log stderr;
            events {}
            http {
                access_log off;
                client_body_temp_path FOLDER/body;
                proxy_temp_path FOLDER/proxy;
                fastcgi_temp_path FOLDER/fastcgi;
                uwsgi_temp_path FOLDER/uwsgi;
                scgi_temp_path FOLDER/scgi;
                server {
                    listen 127.0.0.1:LISTENED ssl;
                    server_name localhost;
                    ssl_certificate CERTIFICATE;
                    ssl_certificate_key PRIVATE-KEY;
                    ssl_protocols TLSv1.3;
            BLOCK
                }
            }
            """),
        /** Apache, with the modules that Debian loads, and those that the manual names. */
        APACHE("apache2", "^    SSLProxyEngine on$.*?^    </Location>$", """
            ServerRoot FOLDER
            ServerName localhost
            PidFile FOLDER/apache.pid
            ErrorLog /dev/stderr
            User www-data
            Group www-data
            LoadModule mpm_event_module MODULES/mod_mpm_event.so
            LoadModule authz_core_module MODULES/mod_authz_core.so
            LoadModule ssl_module MODULES/mod_ssl.so
            LoadModule proxy_module MODULES/mod_proxy.so
            LoadModule proxy_http_module MODULES/mod_proxy_http.so
            LoadModule proxy_wstunnel_module MODULES/mod_proxy_wstunnel.so
            LoadModule rewrite_module MODULES/mod_rewrite.so
            LoadModule headers_module MODULES/mod_headers.so
            Listen 127.0.0.1:LISTENED
            <VirtualHost *:LISTENED>
                SSLEngine on
                SSLCertificateFile CERTIFICATE
                SSLCertificateKeyFile PRIVATE-KEY
            BLOCK
            </VirtualHost>
            """);

        private final String program;
        private final Pattern block;
        private final String settings;

        Kind(String program, String block, String settings) {
            this.program = program;
            this.block = Pattern.compile("(?ms)" + block);
            this.settings = settings;
        }

        private String documentedBlock() throws IOException {
            Matcher found = block.matcher(Files.readString(MANUAL));
            if (!found.find()) {
                throw new AssertionError("the manual has no settings for " + program);
            }
            return found.group();
        }

        /** Unpacked for the tests, or installed. */
        private Path root() {
            Path root = Stream.of(Path.of("target", program), Path.of("/"))
                    .filter(each -> Files.isExecutable(each.resolve("usr/sbin").resolve(program)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(program + " is missing: apt-get install " + program));
            return root.toAbsolutePath();
        }
    }

    /**
     * Starts it on a free port of the loopback interface.
     *
     * @param console port of the console
     * @param certificate of localhost, of the console and of the proxy
     */
    static ReverseProxy start(Kind kind, Path folder, int console, PemFiles certificate) throws IOException {
        Path root = kind.root();
        int port = FreePorts.pair();
        String settings = kind.settings.replace("BLOCK", kind.documentedBlock());
        for (Map.Entry<String, Object> value : Map.<String, Object>of(
                        "ws1:8443", "localhost:" + console,
                        "/etc/ssl/corelink-ca.pem", certificate.certificate(),
                        "FOLDER", folder,
                        "MODULES", root.resolve("usr/lib/apache2/modules"),
                        "LISTENED", port,
                        "CERTIFICATE", certificate.certificate(),
                        "PRIVATE-KEY", certificate.privateKey())
                .entrySet()) {
            settings = settings.replace(value.getKey(), value.getValue().toString());
        }
        Path file = Files.writeString(folder.resolve("proxy.conf"), settings);
        String program = root.resolve("usr/sbin").resolve(kind.program).toString();
        ProcessBuilder builder = new ProcessBuilder(
                kind == Kind.NGINX
                        ? List.of(program, "-p", folder.toString(), "-c", file.toString())
                        : List.of(program, "-D", "FOREGROUND", "-f", file.toString()));
        builder.environment()
                .put("LD_LIBRARY_PATH", root.resolve("usr/lib/x86_64-linux-gnu").toString());
        ReverseProxy proxy = new ReverseProxy(builder.inheritIO().start(), port);
        proxy.awaitStart();
        return proxy;
    }

    private void awaitStart() {
        try {
            eventually(() -> {
                if (process.isAlive()) {
                    new Socket(InetAddress.getLoopbackAddress(), port).close();
                }
            });
            assertThat(process.isAlive()).as("the proxy runs").isTrue();
        } catch (AssertionError e) {
            close();
            throw e;
        }
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        process.destroy();
        var _ = Shell.exitOf(process);
    }
}
