package org.corelink.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.corelink.auth.pam.AccountSocket;
import org.corelink.server.config.Variables;
import org.corelink.server.process.ServerLog;
import org.corelink.server.signin.LoginService;
import org.corelink.shared.StartException;
import org.corelink.testing.FreePorts;
import org.jspecify.annotations.Nullable;

/**
 * The real server for a test, with all its files in one directory. By default it runs in a JVM of its own, on free ports, with
 * {@link MadeUpAccounts} and a {@link ScriptedNvidiaSmi}, and gossips only on the loopback interface. It needs no root.
 *
 * {@snippet :
 * try (TestingConsole console = TestingConsole.builder(directory).simulatedNodes(3).start();
 *         ConsoleClient client = new ConsoleClient(console.address())) {
 *     client.signIn("admin", MadeUpAccounts.PASSWORD);
 * }
 * }
 */
public final class TestingConsole implements AutoCloseable {
    /** The default node name. */
    public static final String NAME = "console-under-test";

    private final Builder options;
    private final ScriptedNvidiaSmi nvidiaSmi;

    private @Nullable AccountSocket accounts;
    private @Nullable ServerProcess process;
    private @Nullable EmbeddedTomcat server;
    private @Nullable Context application;

    private TestingConsole(Builder options, ScriptedNvidiaSmi nvidiaSmi) {
        this.options = options;
        this.nvidiaSmi = nvidiaSmi;
    }

    /** Installs the certificate and nvidia-smi in {@code directory}, which will also hold the data directory. */
    public static Builder builder(Path directory) throws IOException {
        return new Builder(directory);
    }

    /** Starts it and waits until it listens. After {@link #kill} or {@link #close}, it starts again with the same ports and data. */
    public TestingConsole start() throws IOException, InterruptedException {
        if (options.inProcess) {
            startInProcess();
        } else {
            launch().port();
        }
        return this;
    }

    /** Starts its JVM without waiting, for a start that is expected to fail. */
    public ServerProcess launch() throws IOException {
        Map<String, String> environment = new HashMap<>(options.settings);
        if (!options.pam) {
            accounts = accounts == null ? new AccountSocket(new MadeUpAccounts()) : accounts;
            environment.put("CORELINK_PAM_SOCKET", accounts.path().toString());
        }
        process = ServerProcess.launch(options.prefix, options.war, environment);
        return process;
    }

    private void startInProcess() throws IOException {
        ServerLog.configure(false);
        Consumer<Tomcat> prepare = tomcat -> {
            EmbeddedTomcat.limitToThisHost(tomcat);
            application = (Context) tomcat.getHost().findChildren()[0];
            options.tomcat.accept(tomcat);
            options.application.accept(application);
        };
        LoginService.Accounts source = options.pam ? LoginService.Accounts::ofThisHost : _ -> new MadeUpAccounts();
        try {
            server = EmbeddedTomcat.start(Main.config(new Variables(options.settings)), source, prepare);
        } catch (StartException e) {
            throw new IOException("The server did not start: " + e.getMessage(), e);
        }
    }

    /** The HTTPS port. */
    public int port() {
        return Integer.parseInt(setting("CORELINK_PORT"));
    }

    public URI address() {
        return URI.create("https://localhost:" + port() + "/");
    }

    /** The multicast port. */
    public int gossipPort() {
        return Integer.parseInt(setting("CORELINK_GOSSIP_PORT"));
    }

    public Path data() {
        return Path.of(setting("CORELINK_DATA"));
    }

    private String setting(String variable) {
        return Objects.requireNonNull(options.settings.get(variable), variable);
    }

    /** The source of its GPUs. An in-process console doesn't use it, because it has the PATH of the test. */
    public ScriptedNvidiaSmi nvidiaSmi() {
        return nvidiaSmi;
    }

    /** Its JVM, running or exited. */
    public ServerProcess process() {
        return Objects.requireNonNull(process, "not started, or in process");
    }

    /** Everything that its JVM has printed. */
    public String log() {
        return process().log();
    }

    /** The web application of an in-process console. */
    public Context application() {
        return Objects.requireNonNull(application, "not started in process");
    }

    /** The URL patterns of all servlets of an in-process console. */
    public Set<String> mappings() {
        return Objects.requireNonNull(server, "not started in process").mappings();
    }

    /** Sends SIGKILL to its JVM. */
    public void kill() throws InterruptedException {
        process().kill();
    }

    /** While it is stopped: changes its saved sessions as if their passwords had been entered this much earlier. */
    public void agePasswords(Duration age) throws IOException {
        Path sessions = data().resolve("sessions");
        String older = Pattern.compile("(\"passwordNanos\":)(-?\\d+)")
                .matcher(Files.readString(sessions))
                .replaceAll(found -> found.group(1) + (Long.parseLong(found.group(2)) - age.toNanos()));
        Files.writeString(sessions, older);
    }

    /** Shuts it down cleanly, if it is running. */
    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
        if (server != null) {
            server.close();
        }
        if (accounts != null) {
            try {
                accounts.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            accounts = null;
        }
    }

    /** The options of one console. */
    public static final class Builder {
        private final Map<String, String> settings = new HashMap<>();
        private final ScriptedNvidiaSmi nvidiaSmi;
        private List<String> prefix = List.of();
        private Path war = BuiltWar.FOLDER;
        private boolean pam;
        private boolean inProcess;
        private Consumer<Tomcat> tomcat = _ -> {};
        private Consumer<Context> application = _ -> {};

        private Builder(Path directory) throws IOException {
            nvidiaSmi = ScriptedNvidiaSmi.in(directory);
            TestCertificate certificate = TestCertificate.in(directory);
            set("PATH", nvidiaSmi.directory() + ":" + System.getenv("PATH"));
            set("LD_LIBRARY_PATH", nvidiaSmi.directory().toString());
            set("CORELINK_HOSTNAME", NAME);
            set("CORELINK_PORT", Integer.toString(FreePorts.pair()));
            set("CORELINK_GOSSIP_PORT", Integer.toString(FreePorts.pair()));
            set("CORELINK_GOSSIP_INTERFACES", "lo");
            set("CORELINK_WEBAPP", war.toString());
            set("CORELINK_DATA", directory.resolve("data").toString());
            set("CORELINK_CERTIFICATE", certificate.certificate().toString());
            set("CORELINK_PRIVATE_KEY", certificate.privateKey().toString());
            set("CORELINK_SIMULATE_FAULTS", "1");
            set("CORELINK_CA", certificate.certificate().toString());
        }

        /** The node name. */
        public Builder name(String name) {
            return set("CORELINK_HOSTNAME", name);
        }

        public Builder simulatedNodes(int count) {
            return set("CORELINK_SIMULATE", Integer.toString(count));
        }

        /** Sets an environment variable of the server, usually {@code CORELINK_…}. */
        public Builder set(String variable, String value) {
            settings.put(variable, value);
            return this;
        }

        public Builder set(Map<String, String> variables) {
            settings.putAll(variables);
            return this;
        }

        /** Gossips on all interfaces and the default port. Only for a console in a network namespace of its own. */
        public Builder defaultGossip() {
            settings.remove("CORELINK_GOSSIP_INTERFACES");
            settings.remove("CORELINK_GOSSIP_PORT");
            return this;
        }

        /** Checks accounts with this machine's PAM, for {@link TestAccount#create}. As root, it can also kill processes. */
        public Builder realPam() {
            pam = true;
            return this;
        }

        /** A command that runs its JVM, such as {@code ip netns exec NAME}. */
        public Builder prefix(List<String> command) {
            prefix = List.copyOf(command);
            return this;
        }

        /** Runs another exploded WAR than {@link BuiltWar#FOLDER}, with its libraries. */
        public Builder war(Path exploded) {
            war = exploded;
            return set("CORELINK_WEBAPP", exploded.toString());
        }

        /** Runs in the JVM of the test, where breakpoints work, and accepts only local connections. */
        public Builder inProcess() {
            inProcess = true;
            return this;
        }

        /** Runs in process, and changes Tomcat before it starts. */
        public Builder customizeTomcat(Consumer<Tomcat> change) {
            tomcat = change;
            return inProcess();
        }

        /** Runs in process, and changes the web application before it starts. */
        public Builder customizeApplication(Consumer<Context> change) {
            application = change;
            return inProcess();
        }

        /** A console that is not running yet. */
        public TestingConsole build() {
            return new TestingConsole(this, nvidiaSmi);
        }

        /** A console that is listening. */
        public TestingConsole start() throws IOException, InterruptedException {
            return build().start();
        }
    }
}
