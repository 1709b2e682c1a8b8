package org.corelink.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.corelink.compatibility.ReleasedInterface;
import org.corelink.feature.display.DisplayLinks;
import org.corelink.feature.display.Displays;
import org.corelink.gossip.Mode;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Parameter;
import org.junit.jupiter.api.Test;

/** Scripts that work with the manager of a release work with today's. */
class ManagerCompatibilityTest {
    private static final String FILE = "manager.txt";

    /** {@link FixedServer} invents the facts of these sections; ServerCompatibilityTest has the real ones. */
    private static final Set<String> INVENTED = Set.of("server", "process");

    private final Console console = new FixedServer().console();

    /** The commands of a feature that releases have, too. */
    private List<AdminCommand> displays() {
        console.add(ConsoleFacts.class, new ConsoleFacts("", "gpu-1", "", "", Mode.OPEN, "", ""));
        console.add(DisplayLinks.class, new DisplayLinks(Path.of("no-such-file"), _ -> {}, () -> Instant.EPOCH));
        return new Displays(console).commands();
    }

    @Test
    void commandsAndStatusAreKept() throws Exception {
        Set<String> facts = commands(ConsoleCommands.of(console, displays()).all());
        StatusReport.of(console).sections().stream()
                .filter(section -> !INVENTED.contains(section.name()))
                .forEach(section -> section.facts()
                        .forEach((name, value) -> facts.add("GET /manager/status?JSON=true " + section.name() + "."
                                + name + (value instanceof Long ? " integer" : " string"))));
        ReleasedInterface.assertKept(FILE, facts);
    }

    @Test
    void removedCommandAndParameterThatBecameRequiredAreReported() throws Exception {
        List<AdminCommand> changed = ConsoleCommands.of(console, displays()).all().stream()
                .filter(command -> !command.name().equals("gossip"))
                .map(command -> command.name().equals("loglevel") ? withRequiredParameters(command) : command)
                .toList();
        assertThat(ReleasedInterface.missing(FILE, commands(changed)))
                .filteredOn(fact -> fact.contains("/manager/text/"))
                .containsExactly(
                        "GET /manager/text/gossip",
                        "GET /manager/text/gossip?matrix",
                        "GET /manager/text/loglevel?logger",
                        "POST /manager/text/gossip",
                        "POST /manager/text/gossip?matrix",
                        "POST /manager/text/loglevel?logger");
    }

    private static AdminCommand withRequiredParameters(AdminCommand command) {
        List<Parameter> parameters = command.parameters().stream()
                .map(parameter -> Parameter.required(parameter.name(), parameter.meaning()))
                .toList();
        return new AdminCommand(command.name(), command.effect(), command.summary(), parameters, command.action());
    }

    private static Set<String> commands(List<AdminCommand> commands) {
        Set<String> facts = new TreeSet<>();
        for (String method : methods()) {
            for (AdminCommand command : commands) {
                calls(command).forEach(call -> facts.add(method + " /manager/text/" + call));
            }
        }
        return facts;
    }

    /** The command with each set of parameters that it accepts: a new parameter must not be required. */
    private static List<String> calls(AdminCommand command) {
        List<String> calls = List.of(command.name());
        List<Parameter> parameters = command.parameters().stream()
                .sorted(Comparator.comparing(Parameter::name))
                .toList();
        for (Parameter parameter : parameters) {
            List<String> more = calls.stream()
                    .map(call -> call + (call.contains("?") ? "&" : "?") + parameter.name())
                    .toList();
            calls = parameter.required()
                    ? more
                    : Stream.concat(calls.stream(), more.stream()).toList();
        }
        return calls;
    }

    /** The methods of HTTP that the servlet answers. */
    private static List<String> methods() {
        return Arrays.stream(TextServlet.class.getDeclaredMethods())
                .map(Method::getName)
                .filter(name -> name.matches("do[A-Z][a-z]+"))
                .map(name -> name.substring(2).toUpperCase(Locale.ROOT))
                .toList();
    }
}
