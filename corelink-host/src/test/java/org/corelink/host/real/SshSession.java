package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A user's shell behind the host's sshd, with a logind session. */
final class SshSession implements AutoCloseable {
    private static final Pattern VALUE = Pattern.compile("<(\\d+)=(\\w*)>");

    private final RealHost host;
    private final Process client;
    private final Path output;
    private final String id;
    private int questions;

    SshSession(RealHost host, String user, String terminalOption, Path output) throws IOException {
        this.host = host;
        this.output = output;
        String ssh =
                "exec ssh -F none -i /etc/ssh/test-key -o BatchMode=yes -o StrictHostKeyChecking=accept-new %s %s@%s"
                        .formatted(terminalOption, user, host.address());
        client = new ProcessBuilder(host.command("root", ssh))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        id = valueOf("$XDG_SESSION_ID");
        assertThat(id).as("logind's session id").isNotEmpty();
    }

    /** The id that {@code loginctl} shows. */
    String id() {
        return id;
    }

    /** Types a line, and does not wait for it to finish. */
    void type(String line) throws IOException {
        client.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        client.getOutputStream().flush();
    }

    /** Starts a command in the background of this session and returns its process id. */
    long spawn(String command) throws IOException {
        type(command + " </dev/null >/dev/null 2>&1 &");
        return Long.parseLong(valueOf("$!"));
    }

    /** Everything that the session has printed. */
    String output() throws IOException {
        return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
    }

    private String valueOf(String variable) throws IOException {
        String question = Integer.toString(++questions);
        type("echo \"<" + question + "=" + variable + ">\"");
        await(() -> assertThat(output()).containsPattern("<" + question + "=\\w*>"));
        Matcher values = VALUE.matcher(output());
        return values.results()
                .filter(value -> value.group(1).equals(question))
                .findFirst()
                .orElseThrow()
                .group(2);
    }

    /** Logs out, and returns when logind has noticed. Background processes keep running, and the session stays "closing". */
    @Override
    public void close() throws IOException {
        if (client.isAlive()) {
            type("exit");
            client.getOutputStream().close();
            await(() -> assertThat(client.isAlive()).as("ssh is running").isFalse());
            await(() -> assertThat(host.tryAs("root", "loginctl show-session --property State " + id)
                            .output())
                    .doesNotContain("State=active", "State=online"));
        }
    }
}
