package org.corelink.host.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.corelink.testing.Sandbox;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A Docker engine in the sandbox, for one class with the prerequisite {@code docker}. Containers use the sandbox's network. */
public final class SandboxDocker implements BeforeAllCallback, AfterAllCallback {
    /** A minimal Debian that the engine has. */
    public static final String BASE_IMAGE = "corelink-test-base:stable";

    private static final Path DATA = Path.of("target/docker-" + Sandbox.id()).toAbsolutePath();

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        run("""
            dockerd --data-root "$0" --bridge none --iptables=false --ip6tables=false >"$0.log" 2>&1 </dev/null &
            until docker info >/dev/null 2>&1; do kill -0 $!; ((SECONDS < 120)); sleep 1; done
            docker import "$1" "$2"
            docker run --rm --network host --read-only "$2" true
            """);
    }

    /** Reads the PID file, because a test may have restarted the engine. */
    @Override
    public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
        run("""
            engine=$(</run/docker.pid)
            kill "$engine"
            while [[ -e /proc/$engine/exe ]]; do sleep 0.2; done
            ! mountpoint -q "$0" || umount --recursive "$0"
            rm -rf --one-file-system "$0"
            """);
    }

    private static void run(String script) throws IOException, InterruptedException {
        Sandbox.require();
        assertThat(Shell.run("bash", "-ec", script, DATA.toString(), Artifacts.DEBIAN_BASE.toString(), BASE_IMAGE))
                .as("Docker, whose log is %s.log", DATA)
                .endsWith("\n0");
    }
}
