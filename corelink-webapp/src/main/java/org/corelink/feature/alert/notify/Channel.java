package org.corelink.feature.alert.notify;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.shared.EnumWords;

/**
 * Where messages are sent to.
 *
 * @param arguments for mail the recipients, for a command the program and its arguments, otherwise the address
 * @param options of mail: {@code smtp}, {@code user}, {@code password-file}, {@code from}
 */
public record Channel(Type type, List<String> arguments, Map<String, String> options) {
    /** Stands for the name of a user in an address. */
    static final String USER = "{user}";

    /** Accounts of a directory can have its domain: {@code anna@lab.example}, {@code LAB\anna}. */
    private static final Pattern DOMAIN = Pattern.compile("^[^\\\\]*+\\\\|@.*", Pattern.DOTALL);

    private static final Pattern USER_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    public Channel {
        arguments = List.copyOf(arguments);
        options = Map.copyOf(options);
    }

    public enum Type {
        /** Electronic mail by SMTP. */
        MAIL,
        /** Slack, Mattermost, Rocket.Chat. */
        SLACK,
        DISCORD,
        /** Microsoft Teams, by a workflow. */
        TEAMS,
        NTFY,
        /** Any server that accepts JSON. */
        WEBHOOK,
        /** Alertmanager of Prometheus. It gets the active alerts every minute. */
        ALERTMANAGER,
        /** Mail to users about their own programs. Its address has {@value Channel#USER}. */
        USER_MAIL,
        /** A program on the node that sends. */
        COMMAND;

        static Optional<Type> ofWord(String word) {
            return Arrays.stream(values())
                    .filter(type -> type.word().equals(word))
                    .findFirst();
        }

        /** Its word in the file. */
        public String word() {
            return EnumWords.of(this);
        }

        /** Whether it gets messages about alerts as they begin and end. */
        boolean isForAlerts() {
            return this != ALERTMANAGER && this != USER_MAIL;
        }
    }

    /** The address, the first recipient or the program. */
    public String target() {
        return arguments.getFirst();
    }

    /** The same channel for some of the recipients of mail. The sender stays the same. */
    Channel only(List<String> recipients) {
        Map<String, String> same = new HashMap<>(options);
        same.put("from", from());
        return new Channel(type, recipients, same);
    }

    /** The channel to a user; empty if no address can have that name. Other channels stay the same. */
    public Optional<Channel> to(String user) {
        if (type != Type.USER_MAIL) {
            return Optional.of(this);
        }
        String name = DOMAIN.matcher(user).replaceAll("");
        return USER_NAME.matcher(name).matches()
                ? Optional.of(new Channel(Type.MAIL, List.of(target().replace(USER, name)), only(arguments).options))
                : Optional.empty();
    }

    public String from() {
        return options.getOrDefault("from", "corelink@" + target().substring(target().indexOf('@') + 1));
    }

    /**
     * Whether it runs a program or sends a password. An administrator of the console is no administrator of the node, so the page can
     * only add such a channel with a password that the administrator has entered.
     */
    boolean isPrivileged() {
        return type == Type.COMMAND || options.containsKey("password-file");
    }

    /** Whether the other channel runs the same program, or sends the same password to the same server. */
    boolean hasSamePrivileges(Channel other) {
        return type == Type.COMMAND
                ? equals(other)
                : List.of("smtp", "user", "password-file").stream()
                        .allMatch(option -> Objects.equals(options.get(option), other.options.get(option)));
    }

    /** Its hash, which stays the same after a restart of the console. */
    public int hash() {
        return AlertSubject.hash(type.word() + arguments + new TreeMap<>(options));
    }

    /** Its name for people, without secrets. */
    public String label() {
        return labels(List.of(this)).getFirst();
    }

    /** The names of channels for people, without secrets. Further addresses of the same host have a number, as in the file. */
    public static List<String> labels(List<Channel> channels) {
        String names = channels.stream()
                .map(channel -> channel.type.word() + " "
                        + (channel.type == Type.MAIL ? String.join(" ", channel.arguments) : channel.target()))
                .collect(Collectors.joining("\n"));
        return List.of(Secrets.hide(names).split("\n", -1));
    }
}
