package org.corelink.feature.display;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.corelink.feature.display.DisplayLinks.RefusedDisplayException;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.Arguments.InvalidArgumentException;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The commands for links of wall displays. */
final class DisplayCommands {
    private static final String ADMIN_PAGE = "/manager/displays";
    private static final int MOST_DAYS = 1_825;
    private static final int USUAL_DAYS = 365;

    /** Stands where nothing is known. */
    private static final String UNKNOWN = "-";

    private static final Parameter NAME =
            Parameter.required("name", "link name: 1 to 40 letters, digits, dots, hyphens and underscores");
    private static final Parameter PAGE = Parameter.optional("page", "dashboard view to show, such as /?kiosk&q=h200");
    private static final Parameter DAYS =
            Parameter.optional("days", "days until the link expires, 1 to " + MOST_DAYS + "; default: " + USUAL_DAYS);

    /** On a display, these names lead to the display itself. */
    private static final Pattern LOCAL = Pattern.compile("(?<=^https://)(localhost|127\\.0\\.0\\.1|\\[::1])(?=[:/]|$)");

    private final DisplayLinks displays;
    private final String node;

    private DisplayCommands(DisplayLinks displays, String node) {
        this.displays = displays;
        this.node = node;
    }

    /** @param node name of this node */
    static List<AdminCommand> of(DisplayLinks displays, String node) {
        DisplayCommands commands = new DisplayCommands(displays, node);
        return List.of(
                AdminCommand.plain(
                        "displays",
                        Effect.READS,
                        "Lists wall display links: name, page, created, expires, last used, last IP address.",
                        _ -> commands.list()),
                new AdminCommand(
                                "display",
                                Effect.CHANGES,
                                "Creates a link that shows the dashboard on a wall display without signing in.",
                                List.of(NAME, PAGE, DAYS),
                                commands::create)
                        .checkedBy(DisplayCommands::check)
                        .onPage(ADMIN_PAGE),
                new AdminCommand(
                                "undisplay",
                                Effect.CHANGES,
                                "Revokes a wall display link and disconnects the displays that use it.",
                                List.of(NAME),
                                commands::revoke)
                        .onPage(ADMIN_PAGE));
    }

    private CommandResult list() {
        List<DisplayLink> links = displays.displays();
        return CommandResult.ok(
                "Listed " + (links.size() == 1 ? "1 display link" : links.size() + " display links"),
                links.stream()
                        .sorted(Comparator.comparing(DisplayLink::name))
                        .map(DisplayCommands::line)
                        .toList());
    }

    private static String line(DisplayLink link) {
        boolean unused = link.address().isEmpty();
        return String.join(
                "\t",
                link.name(),
                link.page(),
                date(link.created()),
                date(link.expires()),
                unused ? UNKNOWN : link.used().truncatedTo(ChronoUnit.SECONDS).toString(),
                unused ? UNKNOWN : link.address());
    }

    private static String date(Instant time) {
        return time.atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }

    private static void check(Arguments arguments) throws InvalidArgumentException {
        var _ = name(arguments);
        var _ = days(arguments);
    }

    private static String name(Arguments arguments) throws InvalidArgumentException {
        String name = arguments.required(NAME.name()).replace(' ', '-');
        if (!DisplayLink.isName(name)) {
            throw new InvalidArgumentException("[name] must be 1 to 40 letters, digits, dots, hyphens and underscores");
        }
        return name;
    }

    private CommandResult create(Arguments arguments) throws InvalidArgumentException {
        String name = name(arguments);
        int days = days(arguments);
        String page =
                page(arguments.get(PAGE.name()).orElse("/"), arguments.caller().origin());
        try {
            String path = displays.createDisplay(name, page, Duration.ofDays(days));
            return CommandResult.ok(
                    "Created display link [" + name + "] for " + days + (days == 1 ? " day" : " days")
                            + ". Copy the URL now, because it won't be shown again",
                    List.of(LOCAL.matcher(arguments.caller().origin()).replaceFirst(node) + path));
        } catch (RefusedDisplayException e) {
            return CommandResult.failed(e.getMessage());
        }
    }

    /** Administrators copy the address of a view, with the name of any node and the path of the console. */
    private static String page(String given, String origin) {
        String page = given.replaceFirst("^https?://[^/]+(?=/)", "");
        String path = URI.create(origin).getPath();
        return page.startsWith(path + "/") ? page.substring(path.length()) : page;
    }

    private static int days(Arguments arguments) throws InvalidArgumentException {
        String value = arguments.get(DAYS.name()).orElse(Integer.toString(USUAL_DAYS));
        if (value.matches("[1-9]\\d{0,3}") && Integer.parseInt(value) <= MOST_DAYS) {
            return Integer.parseInt(value);
        }
        throw new InvalidArgumentException("[days] must be between 1 and " + MOST_DAYS);
    }

    private CommandResult revoke(Arguments arguments) {
        String name = arguments.required(NAME.name());
        try {
            return displays.revokeDisplay(name)
                    ? CommandResult.ok("Revoked display link [" + name + "]")
                    : CommandResult.failed("No display link named [" + name + "]. Use [displays] to list them");
        } catch (RefusedDisplayException e) {
            return CommandResult.failed(e.getMessage());
        }
    }
}
