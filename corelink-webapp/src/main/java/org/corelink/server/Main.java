package org.corelink.server;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.corelink.cluster.simulation.SimulatedLab;
import org.corelink.gossip.Mode;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.config.Variables;
import org.corelink.server.gossip.StoredKeyring;
import org.corelink.server.gossip.StoredMode;
import org.corelink.server.process.ServerLog;
import org.corelink.server.signin.LoginService;
import org.corelink.shared.StartException;

/** Entry point of the container: runs the server with settings from the environment until a signal stops it. */
public final class Main {
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private Main() {}

    /** Takes no arguments: every setting is a variable {@code CORELINK_…}. */
    public static void main(String[] args) throws InterruptedException {
        int exit = run(System.getenv());
        if (exit != 0) {
            System.exit(exit);
        }
    }

    private static int run(Map<String, String> environment) throws InterruptedException {
        ServerLog.configure(false);
        Variables variables = new Variables(environment);
        try {
            ServerConfig config = config(variables);
            LoginService.Accounts accounts = accounts(variables);
            variables.unknown().forEach(System.err::println);
            EmbeddedTomcat server = EmbeddedTomcat.start(config, accounts);
            System.out.println("CoreLink " + Version.CURRENT + " is listening on port " + server.port());
            server.awaitClose();
            return 0;
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            return USAGE;
        } catch (StartException e) {
            System.err.println(e.getMessage());
            return FAILED;
        }
    }

    /** In the container the entry point has started the PAM process; elsewhere the server does it. */
    private static LoginService.Accounts accounts(Variables variables) {
        return variables
                .path("CORELINK_PAM_SOCKET")
                .map(LoginService.Accounts::behind)
                .orElse(LoginService.Accounts::ofThisHost);
    }

    static ServerConfig config(Variables variables) throws StartException {
        Path data = variables.path("CORELINK_DATA").orElse(Path.of("/data"));
        Path keyring = variables.path("CORELINK_GOSSIP_KEYS").orElse(StoredKeyring.in(data));
        ConsoleSettings settings = ConsoleSettings.fromEnvironment(variables);
        Optional<Mode> mode = settings.gossip().mode();
        return new ServerConfig(
                variables.required("CORELINK_HOSTNAME"),
                variables.number("CORELINK_PORT", 443),
                Path.of(variables.required("CORELINK_WEBAPP")),
                data,
                Path.of(variables.required("CORELINK_CERTIFICATE")),
                Path.of(variables.required("CORELINK_PRIVATE_KEY")),
                Path.of(variables.required("CORELINK_CA")),
                mode.isPresent() ? mode.get() : StoredMode.of(keyring),
                keyring,
                new SimulatedLab(
                        variables.number("CORELINK_SIMULATE", 0), variables.number("CORELINK_SIMULATE_FAULTS", 0) > 0),
                settings);
    }
}
