package org.corelink.feature.admin;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.TokenFile;
import org.corelink.auth.access.TokenFile.TokenInfo;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.SettingsFile;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** Lists, creates and revokes API tokens. A secret appears only in the body of a result, which isn't audited. */
@Impure
final class TokenCommands {
    private static final String PAGE = "/manager/tokens";
    private static final String NONE = "-";

    private static final Parameter NAME =
            Parameter.required("name", "token name: 1 to 40 letters, digits, dots, hyphens and underscores");
    private static final Parameter ROLE = Parameter.optional("role", "viewer, operator or admin; default: viewer");

    /** Not audited, because users may paste the token itself. The result names the token. */
    private static final Parameter NAME_OR_ID = new Parameter("name", true, Parameter.Kind.SECRET, "token name or ID");

    private final TokenFile tokens;

    private TokenCommands(TokenFile tokens) {
        this.tokens = tokens;
    }

    static List<AdminCommand> of(TokenFile tokens) {
        TokenCommands commands = new TokenCommands(tokens);
        return List.of(
                AdminCommand.plain(
                        "tokens",
                        Effect.READS,
                        "Lists API tokens: ID, name, role, last used, last IP address.",
                        _ -> commands.list()),
                new AdminCommand(
                                "createToken",
                                Effect.CHANGES,
                                "Creates an API token for this node and shows it once.",
                                List.of(NAME, ROLE),
                                commands::create)
                        .checkedBy(commands::check)
                        .onPage(PAGE),
                new AdminCommand(
                                "revokeToken",
                                Effect.CHANGES,
                                "Revokes an API token immediately.",
                                List.of(NAME_OR_ID),
                                commands::revoke)
                        .checkedBy(commands::existing)
                        .onPage(PAGE));
    }

    private CommandResult list() {
        List<String> lines = tokens.list().stream().map(TokenCommands::line).toList();
        return CommandResult.ok(
                "Listed " + lines.size() + (lines.size() == 1 ? " API token" : " API tokens") + ignored(), lines);
    }

    private String ignored() {
        List<String> problems = tokens.problems();
        return problems.isEmpty()
                ? ""
                : ". Tokens in " + tokens.path() + " are being ignored: " + SettingsFile.summary(problems);
    }

    private static String line(TokenInfo token) {
        return String.join(
                "\t",
                token.id(),
                token.access().name().isEmpty() ? NONE : token.access().name(),
                token.access().role().roleName(),
                token.lastUse()
                        .map(use -> use.time().truncatedTo(ChronoUnit.SECONDS) + "\t" + use.address())
                        .orElse(NONE + "\t" + NONE));
    }

    private void check(Arguments arguments) throws InvalidArgumentException {
        var _ = newName(arguments);
        var _ = role(arguments);
    }

    private String newName(Arguments arguments) throws InvalidArgumentException {
        String name = arguments.required(NAME.name()).replace(' ', '-');
        if (!TokenFile.isName(name)) {
            throw new InvalidArgumentException("[name] must be 1 to 40 letters, digits, dots, hyphens and underscores");
        }
        if (!matching(name).isEmpty()) {
            throw new InvalidArgumentException(
                    "An API token named [" + name + "] already exists. Choose another name, or revoke it first");
        }
        return name;
    }

    private static Role role(Arguments arguments) throws InvalidArgumentException {
        String word = arguments.get(ROLE.name()).orElse(Role.VIEWER.roleName());
        return Arrays.stream(Role.values())
                .filter(role -> role.roleName().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> new InvalidArgumentException("[role] must be viewer, operator or admin"));
    }

    private CommandResult create(Arguments arguments) throws InvalidArgumentException {
        String name = newName(arguments);
        Role role = role(arguments);
        try {
            return CommandResult.ok(
                    "Created API token [" + name + "] with the " + role.roleName()
                            + " role. Copy it now, because it won't be shown again",
                    List.of(tokens.create(name, role)));
        } catch (IOException | IllegalArgumentException e) {
            return CommandResult.failed("Can't add the token to " + tokens.path() + ": " + ErrorText.of(e));
        }
    }

    private List<TokenInfo> matching(String nameOrId) {
        return tokens.list().stream()
                .filter(token ->
                        token.id().equals(nameOrId) || token.access().name().equals(nameOrId))
                .toList();
    }

    private TokenInfo existing(Arguments arguments) throws InvalidArgumentException {
        List<TokenInfo> found = matching(arguments.required(NAME_OR_ID.name()));
        if (found.isEmpty()) {
            throw new InvalidArgumentException(
                    "No API token has this name or ID. Use [tokens] to list them" + ignored());
        }
        if (found.size() > 1) {
            throw new InvalidArgumentException(
                    found.size() + " API tokens have this name. Use [tokens] to list them, and give the ID instead");
        }
        return found.getFirst();
    }

    private CommandResult revoke(Arguments arguments) throws InvalidArgumentException {
        TokenInfo token = existing(arguments);
        String name =
                token.access().name().isEmpty() ? token.id() : token.access().name();
        try {
            return tokens.revoke(token.id())
                    ? CommandResult.ok("Revoked API token [" + name + "]")
                    : CommandResult.failed("API token [" + name + "] was already revoked");
        } catch (IOException | IllegalArgumentException e) {
            return CommandResult.failed("API token [" + name + "] wasn't revoked. Can't remove line " + token.line()
                    + " from " + tokens.path() + ": " + ErrorText.of(e));
        }
    }
}
