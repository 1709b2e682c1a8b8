package org.corelink.host.setup;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.host.terminal.Terminal;

/** Answers SSH and sudo. A password is asked for once, and again for a node that refuses it. It only exists in memory and in pipes. */
final class Passwords {
    /** Anything else, such as a code, is only good for one login. */
    private static final Pattern PASSWORD =
            Pattern.compile("(?:\\S+'s password|(?:\\(\\S+\\) )?Password(?: for \\S+)?):");

    private final Terminal terminal;

    /** A key's passphrase and a jump host's password are requested with the same words for each node. */
    private final Map<String, String> byPrompt = new HashMap<>();

    private Optional<String> ssh = Optional.empty();
    private Optional<String> sudo = Optional.empty();

    Passwords(Terminal terminal) {
        this.terminal = terminal;
    }

    boolean canAsk() {
        return terminal.isInteractive();
    }

    /** {@code lines} end with SSH's prompt. The result is empty if there's no answer. */
    Optional<String> forSsh(List<String> lines, boolean wasRefused) {
        String prompt = lines.getLast().strip();
        if (!canAsk()) {
            return Optional.empty();
        }
        boolean isPassword = PASSWORD.matcher(prompt).matches();
        Optional<String> answer = Optional.ofNullable(byPrompt.get(prompt))
                .or(() -> ssh.or(() -> sudo).filter(_ -> isPassword))
                .filter(_ -> !wasRefused)
                .or(() -> ask(lines.subList(0, lines.size() - 1), prompt));
        if (isPassword || prompt.startsWith("Enter passphrase")) {
            answer.ifPresent(secret -> byPrompt.put(prompt, secret));
        }
        if (isPassword && !answer.equals(ssh)) {
            ssh = answer;
            sudo = answer;
        }
        return answer;
    }

    private Optional<String> ask(List<String> explanation, String prompt) {
        show(explanation);
        return prompt.contains("(yes/no")
                ? Optional.of(terminal.confirm("Continue connecting?") ? "yes" : "no")
                : terminal.secret(prompt);
    }

    Optional<String> forSudo(String target, boolean wasRefused) {
        if (canAsk() && (wasRefused || sudo.isEmpty())) {
            sudo = terminal.secret(
                    (wasRefused ? "The password was refused. " : "") + "Password for sudo on " + target + ":");
        }
        return sudo;
    }

    void show(List<String> lines) {
        lines.forEach(terminal::printProgress);
    }
}
