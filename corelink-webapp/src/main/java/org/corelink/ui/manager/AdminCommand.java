package org.corelink.ui.manager;

import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.corelink.auth.access.Role;
import org.corelink.shared.text.TypedText;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.Parameter.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A command of the manager: one entry of the list that drives the text interface, the page and the documentation.
 *
 * @param name in addresses; letters only
 * @param effect what it does to the server, and so who may call it
 * @param summary what it answers or does, in one sentence
 * @param parameters in the order of the page
 * @param action does it
 * @param page that has a form for it, and shows the result. Null for the page of the manager
 * @param check refuses invalid arguments before the user is asked for the password
 */
public record AdminCommand(
        String name,
        Effect effect,
        String summary,
        List<Parameter> parameters,
        Action action,
        @Nullable String page,
        Check check) {
    public AdminCommand {
        parameters = List.copyOf(parameters);
    }

    @FunctionalInterface
    public interface Action {
        /**
         * Answers.
         *
         * @throws InvalidArgumentException if the arguments do not fit each other
         */
        CommandResult run(Arguments arguments) throws InvalidArgumentException;
    }

    /** Validates arguments without changing anything. */
    @FunctionalInterface
    public interface Check {
        void accept(Arguments arguments) throws InvalidArgumentException;
    }

    /** A command without a form on another page. */
    public AdminCommand(String name, Effect effect, String summary, List<Parameter> parameters, Action action) {
        this(name, effect, summary, parameters, action, null, _ -> {});
    }

    /** The same with a form on this page. */
    public AdminCommand onPage(String address) {
        return new AdminCommand(name, effect, summary, parameters, action, address, check);
    }

    /** The same with a check of its arguments. The action must still validate them itself. */
    public AdminCommand checkedBy(Check other) {
        return new AdminCommand(name, effect, summary, parameters, action, page, other);
    }

    /** Where the form of its page is sent: its name, in the folder of the page. */
    public String form() {
        String folder = page == null ? "/" : page.replaceFirst("[^/]*+(?:[?].*)?$", "");
        return folder + name;
    }

    /** One that takes no parameters. */
    public static AdminCommand plain(String name, Effect effect, String summary, Action action) {
        return new AdminCommand(name, effect, summary, List.of(), action);
    }

    /** The parameters that need no value. */
    public List<Parameter> flags() {
        return parameters.stream().filter(Parameter::flag).toList();
    }

    /** How it is called, for example {@code loglevel?logger=[&level=]}: brackets hold what may be left out. */
    public String usage() {
        StringBuilder usage = new StringBuilder(name);
        String begin = "?";
        for (Parameter parameter : parameters) {
            String one = begin + parameter.name() + (parameter.flag() ? "" : "=");
            usage.append(parameter.required() ? one : "[" + one + "]");
            begin = "&";
        }
        return usage.toString();
    }

    /**
     * A parameter of a command.
     *
     * @param name in addresses and forms
     * @param required whether the command makes no sense without it
     * @param meaning what it stands for, in words
     */
    public record Parameter(String name, boolean required, Kind kind, String meaning) {
        /** A text has any length, and stays as it was typed. A secret is a text that the audit log leaves out. */
        public enum Kind {
            WORD,
            FLAG,
            TEXT,
            SECRET
        }

        /** One that must be given. */
        public static Parameter required(String name, String meaning) {
            return new Parameter(name, true, Kind.WORD, meaning);
        }

        /** One that may be left out. */
        public static Parameter optional(String name, String meaning) {
            return new Parameter(name, false, Kind.WORD, meaning);
        }

        /** One that is on if it is given, with or without a value. */
        public static Parameter flag(String name, String meaning) {
            return new Parameter(name, false, Kind.FLAG, meaning);
        }

        public static Parameter text(String name, String meaning) {
            return new Parameter(name, false, Kind.TEXT, meaning);
        }

        public static Parameter secret(String name, String meaning) {
            return new Parameter(name, false, Kind.SECRET, meaning);
        }

        boolean flag() {
            return kind == Kind.FLAG;
        }
    }

    /** How a command affects the server, which decides the role and the password it needs. */
    public enum Effect {
        /** Nothing. */
        READS(Role.ADMIN, false),
        /** Readings are taken sooner. */
        REFRESHES(Role.OPERATOR, false),
        /** Something is different afterwards. */
        CHANGES(Role.ADMIN, true);

        private final Role role;
        private final boolean passwordNeeded;

        Effect(Role role, boolean passwordNeeded) {
            this.role = role;
            this.passwordNeeded = passwordNeeded;
        }

        /** The least role that may. */
        public Role role() {
            return role;
        }

        /** Whether the person must have given the password within the last minutes. */
        public boolean isPasswordNeeded() {
            return passwordNeeded;
        }
    }

    /**
     * What a command answers, in the manner of Tomcat's manager.
     *
     * @param done whether the command did what was asked
     * @param message one line; control characters become spaces, so that nothing in it looks like another line
     * @param body further lines, each ended by a line feed; perhaps empty
     * @param audit the message for the audit log
     */
    public record CommandResult(boolean done, String message, String body, String audit) {
        public CommandResult {
            message = message.replaceAll("\\p{Cntrl}", " ");
        }

        public CommandResult(boolean done, String message, String body) {
            this(done, message, body, message);
        }

        /** The same with another message for the audit log, because its own can quote a secret. */
        public CommandResult audited(String other) {
            return new CommandResult(done, message, body, other);
        }

        public static CommandResult ok(String message) {
            return new CommandResult(true, message, "");
        }

        /** A success with further lines. */
        public static CommandResult ok(String message, List<String> lines) {
            StringBuilder body = new StringBuilder();
            lines.forEach(line -> body.append(line).append('\n'));
            return new CommandResult(true, message, body.toString());
        }

        /** A failure. The message has the cause and the next step. */
        public static CommandResult failed(String message) {
            return new CommandResult(false, message, "");
        }

        /** The first line: {@code OK - …} or {@code FAIL - …}. */
        public String firstLine() {
            return (done ? "OK - " : "FAIL - ") + message;
        }

        public String text() {
            return firstLine() + "\n" + body;
        }
    }

    /**
     * The person who calls a command.
     *
     * @param origin the address by which the person reaches this console, without a slash at its end: {@code https://gpu-1.lan}
     */
    public record Caller(String user, ZoneId zone, String origin) {}

    /**
     * What a command was called with: known parameters, each at most once, none empty or unreasonably long.
     *
     * @param values by name, sorted
     */
    public record Arguments(Map<String, String> values, Caller caller) {
        /** Longer values than any name or id. */
        static final int MAX_LENGTH = 200;

        private static final Set<String> OFF = Set.of("no", "off", "false", "0");

        /**
         * Reads the parameters of a request. An empty value counts as left out: forms send empty fields too.
         *
         * @throws InvalidArgumentException if the command does not know one, needs one more, or got one twice
         */
        public static Arguments of(AdminCommand command, Map<String, List<String>> given, Caller caller)
                throws InvalidArgumentException {
            Map<String, String> values = new TreeMap<>();
            for (Map.Entry<String, List<String>> entry : given.entrySet()) {
                String name = entry.getKey();
                Parameter parameter = command.parameters().stream()
                        .filter(known -> known.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new InvalidArgumentException("Unknown parameter [" + cut(name) + "] for ["
                                + command.name() + "]. Usage: " + command.usage()));
                if (entry.getValue().size() != 1) {
                    throw new InvalidArgumentException("Parameter [" + name + "] can only be given once");
                }
                boolean isText = parameter.kind() == Kind.TEXT || parameter.kind() == Kind.SECRET;
                String typed = entry.getValue().getFirst();
                String value = isText ? typed : TypedText.field(typed);
                if (!isText && value.length() > MAX_LENGTH) {
                    throw new InvalidArgumentException(
                            "Parameter [" + name + "] can have at most " + MAX_LENGTH + " characters");
                }
                if (parameter.flag() ? !OFF.contains(value.toLowerCase(Locale.ROOT)) : !value.isEmpty()) {
                    values.put(name, value);
                }
            }
            requireAll(command, values);
            return new Arguments(values, caller);
        }

        private static String cut(String name) {
            return name.substring(0, Math.min(name.length(), MAX_LENGTH));
        }

        private static void requireAll(AdminCommand command, Map<String, String> values)
                throws InvalidArgumentException {
            for (Parameter parameter : command.parameters()) {
                if (parameter.required() && !values.containsKey(parameter.name())) {
                    throw new InvalidArgumentException("Parameter [" + parameter.name() + "] (" + parameter.meaning()
                            + ") is missing. Usage: " + command.usage());
                }
            }
        }

        public Optional<String> get(String name) {
            return Optional.ofNullable(values.get(name));
        }

        /** The value of a parameter; empty if it was left out. */
        public String text(Parameter parameter) {
            return values.getOrDefault(parameter.name(), "");
        }

        /** The value of a parameter that is required. */
        public String required(String name) {
            return get(name).orElseThrow();
        }

        /** Invalid arguments of a command. The message states the cause and the correct usage. */
        public static final class InvalidArgumentException extends Exception {
            private static final long serialVersionUID = 1L;

            public InvalidArgumentException(String message) {
                super(message);
            }
        }
    }
}
