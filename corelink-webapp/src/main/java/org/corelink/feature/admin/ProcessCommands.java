package org.corelink.feature.admin;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The commands that are about the server's process. */
final class ProcessCommands {
    private static final Parameter LOGGER =
            Parameter.required("logger", "a package or class, such as org.corelink.gossip");
    private static final Parameter LEVEL = Parameter.optional(
            "level", "ALL, TRACE, DEBUG, INFO, WARNING, ERROR, OFF, or RESET to inherit the parent's level");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_$]+(\\.[A-Za-z0-9_$]+)*+");
    private static final String RESET = "RESET";

    private final ProcessControl process;

    private ProcessCommands(ProcessControl process) {
        this.process = process;
    }

    static List<AdminCommand> of(ProcessControl process) {
        ProcessCommands commands = new ProcessCommands(process);
        return List.of(
                AdminCommand.plain(
                        "serverinfo",
                        Effect.READS,
                        "Shows the versions of CoreLink, Tomcat, the JVM and the operating system.",
                        _ -> commands.serverInfo()),
                AdminCommand.plain(
                        "vminfo",
                        Effect.READS,
                        "Shows JVM details: start time, options, memory, class loading and garbage collection.",
                        _ -> new CommandResult(true, "VM info", lines(process.virtualMachine()))),
                AdminCommand.plain(
                        "threaddump",
                        Effect.READS,
                        "Shows stack traces of all platform threads, and any deadlocks.",
                        _ -> new CommandResult(true, "JVM thread dump", lines(process.threads()))),
                new AdminCommand(
                        "loglevel",
                        Effect.CHANGES,
                        "Sets a logger's level until CoreLink restarts. Without a level, shows the current one.",
                        List.of(LOGGER, LEVEL),
                        commands::logLevel));
    }

    private static String lines(String text) {
        return text.endsWith("\n") ? text : text + "\n";
    }

    private CommandResult serverInfo() {
        return CommandResult.ok(
                "Server info",
                process.about().entrySet().stream()
                        .map(fact -> fact.getKey() + ": [" + fact.getValue() + "]")
                        .toList());
    }

    private CommandResult logLevel(Arguments arguments) throws InvalidArgumentException {
        String logger = arguments.required(LOGGER.name());
        if (!NAME.matcher(logger).matches()) {
            throw new InvalidArgumentException("[" + logger + "] is not a valid logger name");
        }
        Optional<String> level = arguments.get(LEVEL.name()).map(text -> text.toUpperCase(Locale.ROOT));
        if (level.isPresent() && !process.setLevel(logger, levelOf(level.get()))) {
            return CommandResult.failed("Too many loggers have a custom level. Reset some of them first.");
        }
        return CommandResult.ok("Logger [" + logger + "] is set to level [" + process.level(logger) + "]");
    }

    private static Optional<System.Logger.Level> levelOf(String name) throws InvalidArgumentException {
        if (name.equals(RESET)) {
            return Optional.empty();
        }
        return Optional.of(Arrays.stream(System.Logger.Level.values())
                .filter(level -> level.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new InvalidArgumentException(
                        "[" + name + "] is not a log level. Valid levels: " + LEVEL.meaning())));
    }
}
