package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.host.release.Shell;
import org.corelink.shared.text.ShellWord;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Sandbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first minutes on a node where nobody has a password. */
@NeedsRoot
@NeedsPrograms({"gcc", "curl", "script", "setpriv"})
class FirstSignInIT {
    private static final Pattern LINK = Pattern.compile("(https://\\S+/login)#([0-9a-f]{32})");
    private static final String USER = "corelink-keyonly";

    @TempDir
    private Path directory;

    private GpuHost host;

    @BeforeEach
    void start() throws Exception {
        host = new GpuHost(directory, 2);
    }

    @AfterEach
    void stop() {
        host.close();
    }

    @Test
    void serveGivesRootALinkInATerminalButNotInALog() throws Exception {
        Path log = directory.resolve("console1.log");
        eventually(() -> assertThat(log).content().contains("Ctrl-C"));
        assertThat(log).content().contains("get a one-time link with").doesNotContain("/login#");
        host.stopConsole();

        List<String> serve = AssembledImage.serve(AssembledImage.FOLDER, 443);
        serve.addAll(List.of("--data", directory.resolve("data").toString()));
        String line = "exec " + serve.stream().map(ShellWord::of).collect(Collectors.joining(" "));
        Path screen = directory.resolve("screen");
        Process terminal = new ProcessBuilder(
                        host.in(List.of("env", "-u", "SUDO_USER", "script", "-qfec", line, "/dev/null")))
                .redirectErrorStream(true)
                .redirectOutput(screen.toFile())
                .start();
        try {
            eventually(() -> assertThat(screen).content().contains("Ctrl-C"));
            assertThat(screen).content().contains("For root (admin), valid once, for 5 minutes.");
            assertThat(signIn(Files.readString(screen), "root")).contains("<span>root</span>", "/manager/nodes");
        } finally {
            terminal.children().forEach(ProcessHandle::destroy);
            terminal.waitFor();
        }
    }

    @Test
    void accountWithoutAPasswordUsesTheEverydayCommandsWithoutOptions(@TempDir Path shared) throws Exception {
        Sandbox.require();
        Path corelink = AssembledImage.copyForEverybody(shared).resolve("bin/corelink");
        assertThat(Shell.run("useradd", "--no-create-home", "--shell", "/bin/sh", USER))
                .isEqualTo("\n0");
        try {
            assertThat(asUser(corelink, "status")).contains(":8443").endsWith("\n0");
            eventually(
                    () -> assertThat(asUser(corelink, "nodes")).contains("H200").endsWith("\n0"));
            assertThat(asUser(corelink, "run", "-n", "1", "--", "printenv", "CUDA_VISIBLE_DEVICES"))
                    .containsPattern("(?m)^[01]\n0\\z");
            assertThat(signIn(asUser(corelink, "login"), USER))
                    .contains("<span>" + USER + "</span>")
                    .doesNotContain("/manager/nodes");
        } finally {
            assertThat(Shell.run("userdel", USER)).endsWith("\n0");
        }
    }

    private String asUser(Path corelink, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "setpriv", "--reuid", USER, "--regid", USER, "--clear-groups", "--reset-env", "env", "-C", "/"));
        command.add(corelink.toString());
        command.addAll(List.of(arguments));
        return Shell.run(host.in(command));
    }

    /** Redeems the first link in the output, trusting only the node's CA, and returns the page that it leads to. */
    private String signIn(String output, String user) throws IOException, InterruptedException {
        Matcher link = LINK.matcher(output);
        assertThat(link.find()).as(output).isTrue();
        return Shell.run(host.in(List.of(
                "curl",
                "--silent",
                "--show-error",
                "--location",
                "--noproxy",
                "*",
                // The node's name may resolve to an address outside this network namespace.
                "--connect-to",
                "::127.0.0.1:",
                "--cacert",
                directory.resolve("data/ca/ca.crt").toString(),
                "--cookie",
                "",
                "--data",
                "link=" + link.group(2) + "&confirm=" + user,
                link.group(1))));
    }
}
