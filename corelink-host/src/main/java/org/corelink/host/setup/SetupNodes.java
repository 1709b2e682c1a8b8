package org.corelink.host.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.corelink.host.terminal.Terminal;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;

/** The logins on all nodes of one setup, in the admin's order. */
@Impure
public final class SetupNodes implements AutoCloseable {
    private static final int MAX_PARALLEL = 8;

    private final Map<String, NodeShell> shells = new LinkedHashMap<>();
    private final ExecutorService threads = BlockingThreads.upTo(MAX_PARALLEL, "setup");
    private final Terminal terminal;
    private final List<String> targets;

    @FunctionalInterface
    interface Question<N, T> {
        T ask(N node) throws SetupException, InterruptedException;
    }

    @FunctionalInterface
    interface Change {
        void apply(NodeFacts node) throws SetupException, InterruptedException;
    }

    /** Without targets, this machine is the only node. */
    public SetupNodes(Terminal terminal, List<String> targets) {
        this.terminal = terminal;
        this.targets = targets.isEmpty()
                ? List.of(NodeShell.LOCAL)
                : targets.stream().distinct().toList();
    }

    /** Takes one node at a time, because a mistyped password on all of them could lock the account. */
    public void connect(Path lib, String hostName, ProgramRunner runner)
            throws IOException, SetupException, InterruptedException {
        Passwords passwords = new Passwords(terminal);
        List<String> problems = new ArrayList<>();
        for (String target : targets) {
            NodeShell shell = new NodeShell(target, isThisMachine(target, hostName, runner), lib, passwords.canAsk());
            shells.put(target, shell);
            progress(shell, "Checking...");
            try {
                shell.logIn(passwords);
                shell.becomeRoot(passwords);
            } catch (SetupException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        SetupException.requireNone(problems);
    }

    /** Few people can log in to their own machine with a key. Its name only needs SSH if their configuration gives it another meaning. */
    private static boolean isThisMachine(String target, String hostName, ProgramRunner runner)
            throws InterruptedException {
        if (!target.equalsIgnoreCase(hostName)) {
            return target.equals(NodeShell.LOCAL);
        }
        List<String> settings =
                runner.run(Command.of("ssh", "-G", "--", target)).text().lines().toList();
        return settings.isEmpty()
                || settings.containsAll(List.of(
                        "hostname " + target.toLowerCase(Locale.ROOT), "user " + System.getProperty("user.name")));
    }

    public List<String> targets() {
        return targets;
    }

    /** How the admin runs a command on a node. */
    String commandLine(NodeFacts node, String command) {
        return shell(node).commandLine(command);
    }

    void leaveOut(NodeFacts node) {
        shell(node).close();
        shells.remove(node.target());
    }

    boolean has(NodeFacts node) {
        return shells.containsKey(node.target());
    }

    NodeShell shell(NodeFacts node) {
        return Objects.requireNonNull(shells.get(node.target()));
    }

    <T> List<T> onAll(Question<NodeShell, T> question) throws SetupException, InterruptedException {
        return ask(List.copyOf(shells.values()), question);
    }

    void change(List<NodeFacts> nodes, Change change) throws SetupException, InterruptedException {
        ask(nodes, node -> {
            change.apply(node);
            return node;
        });
    }

    /** Asks them in parallel, and returns the results in their order. It lets all finish, and then reports every failure. */
    <N, T> List<T> ask(List<N> nodes, Question<N, T> question) throws SetupException, InterruptedException {
        List<Callable<T>> tasks = nodes.stream()
                .<Callable<T>>map(node -> () -> question.ask(node))
                .toList();
        List<T> results = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Future<T> task : threads.invokeAll(tasks)) {
            if (task.state() == Future.State.SUCCESS) {
                results.add(task.resultNow());
            } else if (task.exceptionNow() instanceof SetupException failure) {
                problems.add(String.valueOf(failure.getMessage()));
            } else {
                throw new IllegalStateException("A step of setup failed", task.exceptionNow());
            }
        }
        SetupException.requireNone(problems);
        return results;
    }

    void progress(NodeShell shell, String text) {
        terminal.printProgress(row(shell.target(), text));
    }

    String row(String target, String text) {
        int width = targets.stream().mapToInt(String::length).max().orElseThrow();
        return target + " ".repeat(width - target.length() + 2) + text;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        shells.values().forEach(NodeShell::close);
    }
}
