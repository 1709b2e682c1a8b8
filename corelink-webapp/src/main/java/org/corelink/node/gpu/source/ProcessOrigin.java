package org.corelink.node.gpu.source;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.node.gpu.KnownPrograms;
import org.corelink.node.launcher.ProgramName;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * What a process is and how it was started.
 *
 * @param path of its program, as the command line has it; empty if unknown
 * @param name see {@link ProgramName}, in lower case; empty if unknown
 * @param isBrowserHelper whether it draws the windows of Chromium or of an Electron application
 * @param isWork whether it's a game or a headless browser, whatever its name
 * @param isFromDesktop whether a desktop started it, and not a terminal or a service
 */
@Impure
record ProcessOrigin(String path, String name, boolean isBrowserHelper, boolean isWork, boolean isFromDesktop) {
    private static final Pattern INSTALLED =
            Pattern.compile("[^/]++|/(?:usr|bin|lib|opt|snap|app|nix/store|run/current-system|tmp/\\.mount_[^/]*+)/.*");

    /** The units in which desktops start applications and their own parts. Terminals put their shells in others. */
    private static final Pattern DESKTOP_UNIT = Pattern.compile(
            "(?m)/user@[0-9]++\\.service/(?:session\\.slice/|(?:[^/\\n]++/)*+(?:app-|dbus[-.]|snap\\.)[^/\\n]*+$)");

    private static final Pattern LOGIN_SESSION = Pattern.compile("(?m)/session-[^/\\n]++$");

    /** A desktop that was started on a console passes these on to everything. */
    private static final Set<String> NO_TERMINAL = Set.of("", "linux", "dumb");

    /** For a process that is only known by a command line. */
    static ProcessOrigin of(List<String> arguments) {
        return of(arguments, false, false);
    }

    static ProcessOrigin of(LinuxProcess process, List<String> arguments) {
        Map<String, String> environment = process.environment();
        String groups = process.cgroups().paths();
        boolean hasNoTerminal =
                process.stat().filter(stat -> stat.terminal() == 0).isPresent()
                        && NO_TERMINAL.contains(environment.getOrDefault("TERM", ""));
        boolean isInDesktop = DESKTOP_UNIT.matcher(groups).find()
                || (LOGIN_SESSION.matcher(groups).find() && environment.containsKey("XDG_CURRENT_DESKTOP"));
        return of(arguments, !environment.getOrDefault("SteamAppId", "0").equals("0"), hasNoTerminal && isInDesktop);
    }

    private static ProcessOrigin of(List<String> arguments, boolean isSteamGame, boolean isFromDesktop) {
        // Chromium replaces its arguments by a single text.
        List<String> words = List.of(String.join(" ", arguments).strip().split(" ", -1));
        String path = words.getFirst();
        boolean isWork = isSteamGame
                || path.startsWith("/usr/games/")
                || words.stream().anyMatch(word -> word.startsWith("--headless"))
                || KnownPrograms.isWork(lowerCase(ProgramName.of(List.of(path))));
        return new ProcessOrigin(
                path,
                lowerCase(ProgramName.of(arguments)),
                words.contains("--type=gpu-process"),
                isWork,
                isFromDesktop);
    }

    private static String lowerCase(@Nullable String name) {
        return name == null ? "" : name.toLowerCase(Locale.ROOT);
    }

    /** Whether it comes from a package or the PATH, unlike what a user has just compiled. */
    boolean isInstalled() {
        return INSTALLED.matcher(path).matches();
    }
}
