package org.corelink.node.linux;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The time since this host has started. A change of its clock does not affect it. */
public final class Uptime {
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,10}\\.[0-9]++ ");

    private Uptime() {}

    public static Duration now() {
        return read(LinuxProcess.PROC).orElseThrow(() -> new IllegalStateException("Can't read /proc/uptime."));
    }

    public static Optional<Duration> read(Path proc) {
        return parse(KernelText.readShort(proc.resolve("uptime")));
    }

    /** Parses seconds with two decimals, followed by the idle time: {@code "350735.47 234388.90"}. */
    static Optional<Duration> parse(String text) {
        Matcher seconds = SECONDS.matcher(text);
        return seconds.lookingAt()
                ? Optional.of(Duration.ofMillis(Math.round(1_000 * Double.parseDouble(seconds.group()))))
                : Optional.empty();
    }
}
