package org.corelink.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.corelink.auth.access.TokenFile;
import org.jboss.arquillian.container.spi.client.container.ContainerConfiguration;
import org.jboss.arquillian.container.spi.client.container.DeployableContainer;
import org.jboss.arquillian.container.spi.client.container.DeploymentException;
import org.jboss.arquillian.container.spi.client.protocol.ProtocolDescription;
import org.jboss.arquillian.container.spi.client.protocol.metadata.HTTPContext;
import org.jboss.arquillian.container.spi.client.protocol.metadata.ProtocolMetaData;
import org.jboss.arquillian.container.spi.client.protocol.metadata.Servlet;
import org.jboss.arquillian.core.spi.LoadableExtension;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.exporter.ExplodedExporter;
import org.jspecify.annotations.Nullable;

/**
 * The Arquillian container: it serves the deployed archive with a {@link TestingConsole} and three simulated nodes. A start takes longer
 * than most test classes, so the first deployment of a JVM stays, and each later one only resets the GPUs, roles and tokens.
 */
public final class ProductionContainer implements DeployableContainer<ProductionContainer.Configuration> {
    private static @Nullable TestingConsole console;

    /** It has no options. */
    public static final class Configuration implements ContainerConfiguration {
        @Override
        public void validate() {
            // Nothing to check.
        }
    }

    /** Registers the container with Arquillian. */
    public static final class Extension implements LoadableExtension {
        @Override
        public void register(ExtensionBuilder builder) {
            builder.service(DeployableContainer.class, ProductionContainer.class);
        }
    }

    static TestingConsole console() {
        return Objects.requireNonNull(console, "nothing is deployed; extend SharedConsole");
    }

    @Override
    public Class<Configuration> getConfigurationClass() {
        return Configuration.class;
    }

    @Override
    public ProtocolDescription getDefaultProtocol() {
        return new ProtocolDescription("Local");
    }

    @Override
    public ProtocolMetaData deploy(Archive<?> archive) throws DeploymentException {
        try {
            if (console == null) {
                console = start(archive);
            }
            reset();
        } catch (IOException e) {
            throw new DeploymentException("The server did not start.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DeploymentException("The deployment was interrupted.", e);
        }
        HTTPContext context = new HTTPContext("localhost", console().port(), true).add(new Servlet("default", ""));
        return new ProtocolMetaData().addContext(context);
    }

    private static TestingConsole start(Archive<?> archive) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("corelink-it");
        Path deployed = archive.as(ExplodedExporter.class)
                .exportExploded(directory.toFile(), "war")
                .toPath();
        TestingConsole started = TestingConsole.builder(directory)
                .set("CORELINK_WEBAPP", deployed.toString())
                .simulatedNodes(3)
                .build();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            started.close();
            delete(directory);
        }));
        return started.start();
    }

    private static void reset() throws IOException {
        console().nvidiaSmi().reset();
        for (String name : List.of("roles", TokenFile.NAME, "manager-addresses")) {
            Files.deleteIfExists(console().data().resolve(name));
        }
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void undeploy(Archive<?> archive) {
        SharedUser.rest();
    }
}
