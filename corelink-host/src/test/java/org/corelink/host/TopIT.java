package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.host.release.Shell;
import org.corelink.testing.FreePorts;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --nodes} and {@code --top} of the assembled image, in a terminal of tmux, beside a console with simulated nodes. */
@NeedsRoot
class TopIT {
    @TempDir
    private static Path folder;

    private static int port;
    private static Process console;

    @BeforeAll
    static void startAConsole() throws Exception {
        port = FreePorts.pair();
        List<String> command = command("--serve", "--gossip-port", Integer.toString(FreePorts.pair()));
        command.addAll(List.of("--interface", "lo", "--simulate", "3"));
        console = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("console.log").toFile())
                .start();
        // At first there is nobody to ask.
        await(() -> Shell.run(command("--nodes")), words -> words.contains("4 nodes: 4 online"));
    }

    @AfterEach
    void closeTheTerminal() throws Exception {
        // Ending the whole server could also end the next test's session.
        tmux("set-option", "-s", "exit-empty", "off", ";", "kill-session", "-t", "top");
    }

    @AfterAll
    static void endAll() throws Exception {
        tmux("kill-server");
        console.destroyForcibly().onExit().join();
    }

    @Test
    void tableIsPrintedWholeWhereNobodyLooksAndSearchedAsInTheConsole() throws Exception {
        assertThat(Shell.run(command("--nodes")))
                .contains("NODE", "DRIVER", "sim-001", "sim-003")
                .doesNotContain("\033", "…")
                .endsWith("\n0");
        assertThat(Shell.run(command("--nodes", "--search", "node=sim-002 gpu=7"))
                        .lines()
                        .filter(line -> line.startsWith("sim-")))
                .singleElement()
                .asString()
                .startsWith("sim-002");
        assertThat(Shell.run(command("--nodes", "--search", "gpu>"))).endsWith("\n2");
    }

    @Test
    void liveViewFollowsKeysAndTheSizeOfTheTerminalAndLeavesItAsItWas() throws Exception {
        String start = "LANG=C.UTF-8 " + String.join(" ", command("--top")) + "; echo ended with $?; exec cat";
        tmux("-f", "/dev/null", "new-session", "-d", "-s", "top", "-x", "80", "-y", "24", start);
        String first = shows("q quit");
        assertThat(first.lines()).hasSize(24);
        assertThat(first).contains("4 nodes: 4 online", "sorted by node", "sim-001", "UTIL", "USER", "JOB", "1-");

        // The columns before it depend on the simulated jobs, which change with the time.
        String column = "";
        while (!column.equals("UTIL▼")) {
            String before = column;
            tmux("send-keys", "-t", "top", "Right");
            column = await(TopIT::sortedColumn, now -> !now.isEmpty() && !now.equals(before));
        }
        assertThat(shows("sorted by -util")).contains("UTIL▼");
        tmux("send-keys", "-t", "top", "/", "utl>5");
        assertThat(shows("/utl>5")).contains("Unknown column");
        tmux("send-keys", "-t", "top", "C-u", "node=sim-002 gpu<3", "Enter");
        // At the start of a line, because the title may say "13 of 24 GPUs free".
        assertThat(shows("\n3 of ")).contains("sim-002").doesNotContain("sim-001");

        tmux("resize-window", "-t", "top", "-x", "40", "-y", "12");
        String narrow = await(TopIT::pane, pane -> !pane.contains("TEMP") && pane.contains("q quit"));
        assertThat(narrow.lines().toList()).hasSize(12).allMatch(line -> line.length() <= 40);
        tmux("resize-window", "-t", "top", "-x", "200", "-y", "30");
        assertThat(shows("ALERT")).contains("POWER").hasLineCount(30);

        tmux("send-keys", "-t", "top", "q");
        assertThat(shows("ended with 0")).doesNotContain("sim-002");
    }

    @Test
    void ctrlCEndsTheViewAndRestoresTheTerminal() throws Exception {
        openView();
        tmux("send-keys", "-t", "top", "C-c");
        assertTerminalIsRestored();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "HUP"})
    void signalEndsTheViewAndRestoresTheTerminal(String signal) throws Exception {
        ProcessHandle view = openView();
        assertThat(Shell.run("kill", "-s", signal, Long.toString(view.pid()))).endsWith("\n0");
        assertTerminalIsRestored();
    }

    @Test
    void viewEndsWithItsTerminal() throws Exception {
        ProcessHandle view = openView();
        closeTheTerminal();
        eventually(() -> assertThat(view.isAlive()).isFalse());
    }

    /** Opens the view in a shell that prints the terminal's settings afterwards. */
    private static ProcessHandle openView() throws Exception {
        String start = "trap : INT; TERM=screen " + String.join(" ", command("--top")) + "; stty -a; exec cat";
        tmux("-f", "/dev/null", "new-session", "-d", "-s", "top", "-x", "80", "-y", "24", start);
        assertThat(shows("q quit")).contains("sim-001");
        long shell = Long.parseLong(
                tmux("display-message", "-p", "-t", "top", "#{pane_pid}").strip());
        return ProcessHandle.of(shell).orElseThrow().children().findFirst().orElseThrow();
    }

    private static void assertTerminalIsRestored() throws Exception {
        assertThat(shows("icanon")).doesNotContain("-icanon", "-isig", "sim-001");
        assertThat(tmux("display-message", "-p", "-t", "top", "#{cursor_flag}")).startsWith("1");
    }

    private static String shows(String words) throws Exception {
        return await(TopIT::pane, pane -> pane.contains(words));
    }

    /** Its heading with the arrow; empty for none. */
    private static String sortedColumn() throws Exception {
        Matcher heading = Pattern.compile("[A-Z]++[▲▼]").matcher(pane());
        return heading.find() ? heading.group() : "";
    }

    private static String pane() throws Exception {
        return tmux("capture-pane", "-p", "-t", "top");
    }

    /** What is awaited is asked for again and again. */
    private interface Question {
        String answer() throws Exception;
    }

    private static String await(Question question, Predicate<String> awaited) throws Exception {
        String[] answer = new String[1];
        eventually(() -> {
            answer[0] = question.answer();
            assertThat(answer[0])
                    .as("%s", Files.readString(folder.resolve("console.log")))
                    .matches(awaited);
        });
        return answer[0];
    }

    private static List<String> command(String... arguments) {
        List<String> command = AssembledImage.command(arguments);
        command.addAll(List.of("--port", Integer.toString(port), "--hostname", "here"));
        command.addAll(List.of("--data", folder.resolve("state").toString()));
        return command;
    }

    private static String tmux(String... arguments) throws Exception {
        List<String> command =
                new ArrayList<>(List.of("tmux", "-S", folder.resolve("tmux").toString()));
        command.addAll(List.of(arguments));
        String words = Shell.run(command);
        return words.substring(0, words.lastIndexOf('\n'));
    }
}
