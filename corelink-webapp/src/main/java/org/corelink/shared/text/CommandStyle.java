package org.corelink.shared.text;

import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides how a command is written, so that it works as pasted in the installation that prints it. Messages are written with a plain
 * {@code corelink}, and pass through {@link #apply} on their way to a terminal or a page.
 *
 * @param program the start of a command line, quoted for a shell
 * @param port the server's port, if commands only reach it with {@code --port}
 */
public record CommandStyle(Kind kind, String program, OptionalInt port) {
    public static final CommandStyle PLAIN = new CommandStyle(Kind.USER, "corelink", OptionalInt.empty());
    public static final CommandStyle CLONE = PLAIN.withProgram("./corelink");
    public static final CommandStyle SERVICE = new CommandStyle(Kind.SERVICE, "corelink", OptionalInt.empty());
    public static final CommandStyle DOCKER = container("docker");

    /** A command starts a line, or follows one of these. Elsewhere, it's only mentioned, or runs on another node. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?m)(^ {0,8}+|: {1,2}+|['(]|\\b(?:[Rr]un|then) )(sudo )?corelink ((?:--)?([a-z][a-z-]*+))");

    private static final Set<String> NEED_DATA = Set.of(
            "encrypt", "seal", "invite", "join", "evict", "rotate-keys", "regen-cert", "backup", "restore", "check");
    private static final Set<String> ASK_SERVER = Set.of(
            "status",
            "nodes",
            "top",
            "jobs",
            "models",
            "fits",
            "login",
            "get-ca",
            "role",
            "remove",
            "drain",
            "undrain",
            "wake",
            "gpu-report",
            "may-restart");

    /** These act as the user on the host, so they don't work through {@code docker exec}. */
    private static final Set<String> AS_USER = Set.of("run", "logs", "wait", "kill", "rerun", "reserve", "release");

    private static final Map<String, String> EXEC_OPTIONS = Map.of("join", " -i", "invite", " -it", "top", " -it");

    /** Where the node's data is. */
    public enum Kind {
        /** In a directory of the user who has run {@code serve}, {@code demo} or {@code start}. */
        USER,
        SERVICE,
        /** In a container of {@code docker run}. */
        CONTAINER
    }

    public static CommandStyle container(String engine) {
        return new CommandStyle(Kind.CONTAINER, engine + " exec", OptionalInt.empty());
    }

    public CommandStyle withProgram(String quoted) {
        return new CommandStyle(kind, quoted, port);
    }

    public CommandStyle withPort(int number) {
        return new CommandStyle(kind, program, OptionalInt.of(number));
    }

    /** Without a clone's path, for another machine or a page that needs no sign-in. */
    public CommandStyle withoutPath() {
        return program.contains("/") ? withProgram(CLONE.program) : this;
    }

    /** What goes before a verb. */
    public String before(String verb) {
        return before(verb, false);
    }

    private String before(String verb, boolean asRoot) {
        if (kind != Kind.CONTAINER) {
            return (asRoot || (kind == Kind.SERVICE && NEED_DATA.contains(verb)) ? "sudo " : "") + program;
        }
        return NEED_DATA.contains(verb) || ASK_SERVER.contains(verb) || verb.equals("help")
                ? program + EXEC_OPTIONS.getOrDefault(verb, "") + " corelink corelink"
                : PLAIN.before(verb, asRoot);
    }

    /** Rewrites the commands in a message. A second call changes nothing. */
    public String apply(String message) {
        String text = kind == Kind.USER ? withoutSsh(message) : message;
        return COMMAND.matcher(text).replaceAll(command -> {
            String verb = command.group(4);
            boolean needsPort = port.isPresent()
                    && (ASK_SERVER.contains(verb) || AS_USER.contains(verb))
                    && !text.startsWith(" --port ", command.end());
            return Matcher.quoteReplacement(command.group(1) + before(verb, command.group(2) != null) + " "
                    + command.group(3) + (needsPort ? " --port " + port.getAsInt() : ""));
        });
    }

    /** A user's own installation may not be on SSH's PATH, and the demo's node doesn't exist. These commands find the node by themselves. */
    private String withoutSsh(String message) {
        String text = message.replaceAll("\\bssh -t (\\S++) corelink run ", "corelink run --node $1 ");
        return equals(PLAIN) ? text : text.replaceAll("\\bssh \\S++ (?=corelink kill )", "");
    }
}
