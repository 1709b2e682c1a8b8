package org.corelink.feature.admin.users;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.RoleFile;
import org.corelink.auth.access.RoleGrant;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.job.reservation.NodeNames;
import org.corelink.shared.Impure;
import org.corelink.shared.JsonFields;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.context.Console;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;
import org.corelink.ui.terminal.CommandSyntax.Operands;
import org.corelink.ui.terminal.CommandSyntax.Option;
import org.corelink.ui.terminal.LocalReply;

/** One call of {@code corelink role}. Other nodes are reached over the caller's SSH, and each decides for itself whether that is an admin. */
@Impure
public record RoleAction(Console console, Caller caller, CommandArguments arguments) {
    private static final Option ALL = Option.flag("--all", "Do it on all nodes, over SSH.");
    private static final Option NODE =
            Option.value("--node", "NODE", "Do it on this node, or on several that are separated by commas.");
    private static final Option EVERYONE =
            Option.flag("--everyone", "In place of a user: make every account at least a viewer.");
    private static final int MAX_LINE = 4_000;

    public static final CommandSyntax SYNTAX = new CommandSyntax(
            "role",
            "List roles, or give a user a role",
            "Nobody else's access changes. Needs the admin role on each node, and fails if it misses one. --json"
                    + " prints a line for each node.",
            new Operands(
                    "USER ROLE",
                    true,
                    "A Linux account, and viewer, operator or admin. Without a role, it shows the user's."),
            List.of(ALL, NODE, EVERYONE, CommandSyntax.JSON, CommandSyntax.FORWARDED),
            List.of("corelink role", "corelink role anna admin --all", "corelink role ben operator --node ws2"));

    LocalReply run() throws CommandException, InterruptedException {
        Optional<Role> role = role();
        ClientSteps steps = new ClientSteps();
        for (NodeView node : nodes()) {
            try {
                if (node.self()) {
                    steps.print(runHere(node, role));
                } else if (arguments.has(CommandSyntax.FORWARDED)) {
                    throw new CommandException(
                            CommandException.FAILED,
                            "SSH has connected to another node than " + node.name()
                                    + ". Check your SSH configuration.");
                } else {
                    steps.forward(
                            node,
                            SYNTAX.verb(),
                            Stream.concat(
                                            Stream.of(NODE.name() + "="
                                                    + node.id().value()),
                                            request())
                                    .toList());
                }
            } catch (CommandException e) {
                steps.warn(String.valueOf(e.getMessage())).exitCode(e.code());
            }
        }
        return steps.reply();
    }

    private Stream<String> request() {
        return Stream.concat(
                Stream.of(EVERYONE, CommandSyntax.JSON).filter(arguments::has).map(Option::name),
                arguments.words().stream());
    }

    private Optional<Role> role() throws CommandException {
        List<String> words = arguments.words();
        if (arguments.has(EVERYONE)) {
            if (!words.equals(List.of(Role.VIEWER.roleName()))) {
                throw CommandException.usage("--everyone only takes the viewer role: corelink role --everyone viewer");
            }
            return Optional.of(Role.VIEWER);
        }
        if (words.size() > 2 || words.stream().anyMatch(word -> word.isBlank() || word.startsWith("-"))) {
            throw CommandException.usage("Name one user and one role. Example: corelink role anna admin --all");
        }
        return words.size() < 2
                ? Optional.empty()
                : Optional.of(Role.named(words.getLast())
                        .orElseThrow(() -> CommandException.usage("\"" + words.getLast()
                                + "\" isn't a role. Name the user first, and then viewer,"
                                + " operator or admin. To take a role away, assign viewer.")));
    }

    private List<NodeView> nodes() throws CommandException {
        ClusterView view = console.view();
        if (arguments.has(ALL) && arguments.has(NODE)) {
            throw CommandException.usage("Use either --all or --node, not both.");
        }
        if (view.self().isEmpty()) {
            throw new CommandException(
                    CommandException.UNAVAILABLE, "CoreLink is still starting. Try again in a few seconds.");
        }
        if (!arguments.has(NODE)) {
            return view.nodes().stream()
                    .filter(node ->
                            node.self() || (arguments.has(ALL) && !node.state().simulated()))
                    .toList();
        }
        List<NodeView> named = new ArrayList<>();
        for (String name : arguments.get(NODE).orElseThrow().split(",", -1)) {
            named.add(NodeNames.find(view, name.strip()));
        }
        return named;
    }

    private List<String> runHere(NodeView node, Optional<Role> role) throws CommandException, InterruptedException {
        boolean asksForOwn = role.isEmpty() && arguments.words().equals(List.of(caller.user()));
        if (!caller.isAdmin() && !asksForOwn) {
            String command = "sudo corelink role"
                    + request().map(word -> " " + ShellWord.of(word)).collect(Collectors.joining());
            throw new CommandException(
                    CommandException.FAILED,
                    "Only an admin of " + node.name() + " can list or change its roles. Ask one, or run: "
                            + (arguments.has(CommandSyntax.FORWARDED)
                                    ? NodeNames.sshWithTerminal(node) + " " + NodeNames.remoteCommand(command)
                                    : command));
        }
        try {
            if (arguments.words().isEmpty()) {
                return list(node.name());
            }
            String user = arguments.words().getFirst();
            return List.of(
                    role.isPresent()
                            ? describe(node.name(), assign(role.get()), role)
                            : describe(
                                    node.name(), user, console.get(People.class).roleOf(user)));
        } catch (IllegalArgumentException | IOException e) {
            throw new CommandException(
                    CommandException.FAILED,
                    node.name() + ": " + (role.isPresent() ? "The role wasn't changed. " : "") + ErrorText.of(e));
        }
    }

    /** Returns the user's name as this node spells it. */
    private String assign(Role role) throws IOException, InterruptedException {
        String user = "*";
        if (arguments.has(EVERYONE)) {
            console.get(RoleFile.class).admitEveryone();
        } else {
            user = console.get(People.class).set(arguments.words().getFirst(), role);
        }
        console.get(AuditLog.class)
                .record(AuditEvent.of(SYNTAX.verb(), "", caller.person())
                        .with("account", user)
                        .with("role", role.roleName()));
        return user;
    }

    private String describe(String node, String user, Optional<Role> role) {
        if (arguments.has(CommandSyntax.JSON)) {
            return JsonFields.toText(json -> json.text("host", node)
                    .text("user", user)
                    .text("role", role.map(Role::roleName).orElse(null)));
        }
        return node + ": " + (arguments.has(EVERYONE) ? "Everyone has at least " : user + " has ")
                + role.map(found -> "the " + found.roleName()).orElse("no") + " role.";
    }

    private List<String> list(String node) throws IOException {
        List<RoleGrant> grants = console.get(RoleFile.class).grants();
        if (arguments.has(CommandSyntax.JSON)) {
            return List.of(JsonFields.toText(json -> json.text("host", node)
                    .objects(
                            "roles",
                            grants,
                            (fields, grant) -> fields.text("name", grant.name())
                                    .text("role", grant.role().roleName()))));
        }
        return List.of(Role.values()).reversed().stream()
                .map(role -> {
                    String holders = grants.stream()
                            .filter(grant -> grant.role() == role)
                            .map(RoleGrant::holder)
                            .collect(Collectors.joining(", "));
                    return "%s  %-8s  %s"
                            .formatted(
                                    node,
                                    role.roleName(),
                                    holders.isEmpty() ? "nobody" : PrintableText.clean(holders, MAX_LINE));
                })
                .toList();
    }
}
