package org.corelink.node.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.linux.LoginRecord;
import org.corelink.node.linux.ProcFiles;
import org.corelink.node.machine.PreviousBoot.End;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.TimedReads;

/**
 * What a system has recorded about the end of its previous boot.
 *
 * @param root folder of the system
 */
record BootRecords(Path root, ProgramRunner programs) {
    /** Files with the last kernel messages: of the firmware, where systemd moves them, and of kdump. */
    private static final String[] CRASH_FILES = {"sys/fs/pstore", "var/lib/systemd/pstore", "var/crash"};

    private static final int DEPTH = 3;
    private static final int MAX_CRASH_BYTES = 1 << 20;

    private static final Pattern CRASH = Pattern.compile(
            "(?:Kernel panic - not syncing|BUG:|Oops|general protection fault|Unable to handle)[^\\n]*");

    /** The log breaks off before these messages if there was no shutdown. Each session of a user ends with similar ones. */
    private static final Pattern SHUTDOWN = Pattern.compile("systemd-shutdown\\[1\\]|systemd\\[1\\]:"
            + " (?:Reached target .*(?:Shutdown|Reboot|Power.Off|Halt)|Stopped target .*Multi-User)");

    /** Messages of apcupsd and NUT. */
    private static final Pattern UPS = Pattern.compile(
            "(?m)(?<=: )[^:\\n]*(?:Power failure|on battery|battery is low|Battery power exhausted|limit on batteries|"
                    + "(Power is back|on line power)).*$");

    /** More than the logins since a shutdown. */
    private static final int MOST_ENTRIES = 1 << 14;

    private static final short RUN_LEVEL = 1;
    private static final short BOOT = 2;

    /** Time between the last sign of life and the next boot, if that was a restart. */
    private static final Duration RESTART = Duration.ofMinutes(10);

    /**
     * The end of a boot.
     *
     * @param id of that boot
     * @param alive when this console ran last
     * @param isStopped whether this console was stopped normally then
     */
    PreviousBoot end(String id, Instant alive, boolean isStopped) throws InterruptedException {
        Instant next = start(root).orElse(Instant.MAX);
        String log = programs.run(Command.of(
                        "journalctl",
                        "--quiet",
                        "--no-pager",
                        "--lines=300",
                        "--output=short",
                        "--boot=" + id.replace("-", "")))
                .text();
        Optional<String> ups = UPS.matcher(log)
                .results()
                .reduce((_, later) -> later)
                .filter(message -> message.group(1) == null)
                .map(message -> PrintableText.clean(message.group(), PreviousBoot.MAX_TEXT));
        boolean isRestart = isStopped && alive.plus(RESTART).isAfter(next);
        if (SHUTDOWN.matcher(log).find() || isShutdownListed(next) || isRestart) {
            return new PreviousBoot(End.SHUTDOWN, ups.orElse(""));
        }
        // The kernel also records errors after which it runs on.
        Optional<String> crash = crash(alive);
        if (crash.isPresent()) {
            return new PreviousBoot(End.CRASH, crash.get());
        }
        Optional<String> power = ups.isPresent() ? ups : powerUnit(alive, next);
        return power.isPresent() || recordsCrashes()
                ? new PreviousBoot(End.POWER, power.orElse(""))
                : new PreviousBoot(End.UNKNOWN, "");
    }

    /** When the present boot began. */
    static Optional<Instant> start(Path root) {
        return HostCounters.under(root).bootTime();
    }

    private static Optional<String> first(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        return found.find()
                ? Optional.of(PrintableText.clean(found.group().strip(), PreviousBoot.MAX_TEXT))
                : Optional.empty();
    }

    /** The message with which the kernel has stopped since then; the text is empty if it cannot be read. */
    private Optional<String> crash(Instant alive) {
        return Stream.of(CRASH_FILES)
                .flatMap(folder -> recentTexts(root.resolve(folder), alive).stream())
                .map(text -> first(CRASH, text).orElse(""))
                .reduce((one, other) -> one.isEmpty() ? other : one);
    }

    /** kdump often writes to a file server. */
    private static List<String> recentTexts(Path folder, Instant alive) {
        try {
            return TimedReads.call(folder, () -> {
                try (Stream<Path> files = Files.walk(folder, DEPTH)) {
                    return files.filter(file -> file.getFileName().toString().contains("dmesg") && isNewer(file, alive))
                            .map(file -> new String(ProcFiles.bytes(file, MAX_CRASH_BYTES), StandardCharsets.UTF_8))
                            .toList();
                }
            });
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    private static boolean isNewer(Path file, Instant alive) {
        try {
            return Files.isRegularFile(file)
                    && Files.getLastModifiedTime(file).toInstant().isAfter(alive.minus(RESTART));
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether {@code last -x} lists a shutdown directly before the present boot. */
    private boolean isShutdownListed(Instant next) {
        boolean isShutdown = false;
        for (LoginRecord entry : records()) {
            boolean isBefore = entry.time().isBefore(next.minusSeconds(1));
            if (isBefore && entry.type() == BOOT) {
                isShutdown = false;
            } else if (isBefore && entry.type() == RUN_LEVEL) {
                isShutdown |= entry.user().equals("shutdown");
            }
        }
        return isShutdown;
    }

    private List<LoginRecord> records() {
        try {
            return LoginRecord.newest(root.resolve("var/log/wtmp"), MOST_ENTRIES);
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The power events of the server's management controller at that time. */
    private Optional<String> powerUnit(Instant alive, Instant next) throws InterruptedException {
        if (!Files.exists(root.resolve("dev/ipmi0"))) {
            return Optional.empty();
        }
        String log = programs.run(ControllerLog.COMMAND).text();
        return ControllerLog.powerCut(log, alive, next, ZoneId.systemDefault())
                .map(event -> PrintableText.clean(event, PreviousBoot.MAX_TEXT));
    }

    /** Whether the firmware keeps the last messages of a kernel that crashes. */
    private boolean recordsCrashes() {
        return ProcFiles.read(root.resolve("sys/module/pstore/parameters/backend"))
                .matches("[a-z_]+\\s*");
    }
}
