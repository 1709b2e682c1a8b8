package org.corelink.node.owner;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The command line of a {@code docker run}.
 *
 * @param options in their order, each with its value; a flag has {@code "true"}
 * @param command what follows the image
 */
record DockerRun(List<Map.Entry<String, String>> options, String image, List<String> command) {
    /** All other options of {@code docker} and of {@code docker run} take a value. */
    private static final Set<String> FLAGS = Set.of(
            "--debug",
            "--tls",
            "--tlsverify",
            "--detach",
            "--disable-content-trust",
            "--help",
            "--init",
            "--interactive",
            "--no-healthcheck",
            "--oom-kill-disable",
            "--privileged",
            "--publish-all",
            "--quiet",
            "--read-only",
            "--rm",
            "--sig-proxy",
            "--tty",
            "--use-api-socket");

    private static final String SHORT_FLAGS = "DdiPqt";

    /** The name that Docker gives a container without {@code --name}: {@code focused_turing}. */
    private static final Pattern GENERATED_NAME = Pattern.compile("[a-z]++_[a-z]++[0-9]?");

    /** Parses the arguments that follow the program; empty for another command of Docker. */
    static Optional<DockerRun> parse(List<String> arguments) {
        List<String> rest = new ArrayList<>(arguments);
        takeOptions(rest);
        if (!rest.isEmpty() && rest.getFirst().equals("container")) {
            rest.removeFirst();
        }
        if (rest.isEmpty() || !rest.removeFirst().equals("run")) {
            return Optional.empty();
        }
        List<Map.Entry<String, String>> options = takeOptions(rest);
        return rest.isEmpty()
                ? Optional.empty()
                : Optional.of(new DockerRun(options, rest.removeFirst(), List.copyOf(rest)));
    }

    /** Removes the options at the start of {@code words}. */
    private static List<Map.Entry<String, String>> takeOptions(List<String> words) {
        List<Map.Entry<String, String>> options = new ArrayList<>();
        while (!words.isEmpty() && words.getFirst().startsWith("-")) {
            String word = words.removeFirst();
            if (word.equals("--")) {
                break;
            }
            // -itd is -i -t -d, and -ite A=1 is -i -t -e A=1.
            while (word.length() > 2 && word.charAt(2) != '=' && SHORT_FLAGS.indexOf(word.charAt(1)) >= 0) {
                options.add(Map.entry(word.substring(0, 2), "true"));
                word = "-" + word.substring(2);
            }
            options.add(takeOption(word, words));
        }
        return options;
    }

    private static Map.Entry<String, String> takeOption(String word, List<String> following) {
        boolean isLong = word.startsWith("--");
        if (!isLong && word.length() > 2) {
            return Map.entry(word.substring(0, 2), word.substring(word.charAt(2) == '=' ? 3 : 2));
        }
        String[] parts = word.split("=", 2);
        if (parts.length == 2) {
            return Map.entry(parts[0], parts[1]);
        }
        boolean isFlag = isLong ? FLAGS.contains(word) : SHORT_FLAGS.contains(word.substring(1));
        return Map.entry(word, isFlag || following.isEmpty() ? "true" : following.removeFirst());
    }

    private List<String> values(String... names) {
        return options.stream()
                .filter(option -> List.of(names).contains(option.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private Optional<String> lastValue(String... names) {
        return values(names).stream().reduce((_, last) -> last);
    }

    Optional<String> name() {
        return lastValue("--name").filter(name -> !name.isEmpty());
    }

    private boolean isDetached() {
        return lastValue("-d", "--detach")
                .filter(value -> !value.matches("(?i)0|f|false"))
                .isPresent();
    }

    /** Whether this command creates a container like this one, and stays attached to it. */
    boolean matches(ContainerFacts container) {
        String actual = container.ownName();
        return container.isAttached()
                && !isDetached()
                && image.equals(container.image())
                && name().map(actual::equals)
                        .orElseGet(() -> GENERATED_NAME.matcher(actual).matches())
                && (command.isEmpty() || command.equals(container.command()))
                && values("-e", "--env").stream().allMatch(variable -> isSet(variable, container));
    }

    /** A variable without a value comes from the environment of the client. Of several with one name, the last applies. */
    private boolean isSet(String variable, ContainerFacts container) {
        String prefix = variable.substring(0, variable.indexOf('=') + 1);
        return prefix.isEmpty()
                || values("-e", "--env").stream()
                        .filter(each -> each.startsWith(prefix))
                        .anyMatch(container.environment()::contains);
    }
}
