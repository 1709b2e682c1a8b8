package org.corelink.feature.usage.hours;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.usage.hours.UsageLog.GpuTime;
import org.corelink.node.usage.EnergyDays;
import org.corelink.shared.PrintableText;

/**
 * A {@link UsageLog} as text. The first line has the {@link HostTime} at which it was written, in CoreLink 0.02.0 after the length of
 * the log: {@code now 1795442639 1795442639 4b1f9a0e-… 86400}. The second has the first hour of the log: {@code since 498700}. Each other
 * line has an hour, milliseconds, idle milliseconds, and the user: {@code 498734 3600000 120000 anna}. Lines with energy have an hour,
 * joules, and the user, who is missing if the GPUs had none: {@code energy 498734 1800000 anna}. It begins with {@code metered 498700}.
 *
 * @param log its content
 * @param written when it was written
 * @param damaged number of lines that were ignored
 */
record UsageText(UsageLog log, HostTime written, int damaged) {
    private static final Pattern NOW =
            Pattern.compile("now ([0-9]{1,12}) (-?[0-9]{1,12}) ([0-9a-f-]{0,64}) ([0-9]{1,12})");
    private static final Pattern SINCE = Pattern.compile("since ([0-9]{1,9})");
    private static final Pattern METERED = Pattern.compile("metered ([0-9]{1,9})");
    private static final Pattern ENERGY = Pattern.compile("energy ([0-9]{1,9}) ([0-9]{1,12}) (.{0,128})");
    private static final Pattern ENTRY = Pattern.compile("([0-9]{1,9}) ([0-9]{1,10}) ([0-9]{1,10}) (.{1,128})");

    /** More than the GPUs of any node can count in an hour, or most nodes in a day. */
    private static final long MOST_MILLIS = 1_000 * 3_600_000L;

    private static final long SECONDS_PER_HOUR = 3_600;
    private static final long HOURS_PER_DAY = 24;

    /** CoreLink 0.02.0 keeps seven days. */
    private static final long HOURS_KEPT_BEFORE = 7 * HOURS_PER_DAY;

    /** The text of a log at that time. Its hours count from 1970, so its length is the time since then. */
    static String write(UsageLog log, HostTime time) {
        Stream<String> entries = log.hours().entrySet().stream()
                .flatMap(hour -> hour.getValue().entrySet().stream()
                        .flatMap(user -> lines(hour.getKey(), user.getKey(), user.getValue())));
        String now = "now " + Math.max(0, time.epochSeconds()) + " " + time.epochSeconds() + " " + time.boot() + " "
                + time.uptimeSeconds();
        return Stream.concat(Stream.of(now, "since " + log.firstHour(), "metered " + log.firstMetered()), entries)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static Stream<String> lines(long hour, String user, GpuTime time) {
        String energy = "energy " + hour + " " + time.joules() + " " + user;
        return user.equals(EnergyDays.NOBODY)
                ? Stream.of(energy)
                : Stream.of(hour + " " + time.all() + " " + time.idle() + " " + user, energy)
                        .limit(time.joules() > 0 ? 2 : 1);
    }

    /** Reads a log. Lines that are damaged are ignored. */
    static UsageText read(String text, HostTime time) {
        // A large file takes several times its size as a list of lines, or with a copy of the user in each entry.
        Map<String, String> users = new HashMap<>();
        List<Entry> entries = text.lines()
                .flatMap(line -> Entry.parse(line).stream())
                .map(entry -> new Entry(entry.hour, users.computeIfAbsent(entry.user, user -> user), entry.time))
                .toList();
        Matcher now = NOW.matcher(text.lines().findFirst().orElse(""));
        boolean isDated = now.matches();
        HostTime written = isDated ? timeOf(now) : time;
        OptionalLong since = hour(SINCE, text);
        OptionalLong metered = hour(METERED, text);
        long heads = Stream.of(isDated, since.isPresent(), metered.isPresent())
                .filter(isThere -> isThere)
                .count();
        int damaged = (int) (text.lines().count() - entries.size() - heads);
        if (since.isPresent()) {
            UsageLog log = new UsageLog(since.getAsLong(), metered.orElse(written.hour() + 1));
            return new UsageText(filled(log, 0, entries, written), written, damaged);
        }
        // Without a time, the newest hour counts as over.
        long newest = entries.stream().mapToLong(Entry::hour).max().orElse(-1);
        long length = isDated ? Long.parseLong(now.group(1)) : SECONDS_PER_HOUR * (newest + 1);
        long start = written.epochSeconds() - length;
        long first = firstKnown(start, written);
        UsageLog log = new UsageLog(first, entries.isEmpty() ? first : written.hour() + 1);
        return new UsageText(filled(log, start, entries, written), written, damaged);
    }

    private static OptionalLong hour(Pattern form, String text) {
        return text.lines()
                .map(form::matcher)
                .filter(Matcher::matches)
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .findFirst();
    }

    /** A day of which hours are missing is unknown. */
    private static long firstKnown(long start, HostTime written) {
        long kept = written.hour() - HOURS_KEPT_BEFORE;
        return HostTime.hourAt(start) > kept
                ? HostTime.hourAt(start)
                : Math.ceilDiv(kept, HOURS_PER_DAY) * HOURS_PER_DAY;
    }

    /** @param start of the first hour, in seconds since 1970 */
    private static UsageLog filled(UsageLog log, long start, List<Entry> entries, HostTime written) {
        entries.forEach(entry -> {
            long begin = start + entry.hour * SECONDS_PER_HOUR;
            if (HostTime.hourAt(begin) <= written.hour()) {
                entry.addTo(log, begin, Math.min(begin + SECONDS_PER_HOUR, written.epochSeconds()));
            }
        });
        return log;
    }

    private static HostTime timeOf(Matcher now) {
        return new HostTime(Long.parseLong(now.group(2)), now.group(3), Long.parseLong(now.group(4)));
    }

    private record Entry(long hour, String user, GpuTime time) {
        /** In CoreLink 0.02.0, hours do not begin on the hour, so each is divided at the hour, which can be midnight. */
        private void addTo(UsageLog log, long begin, long end) {
            long hour = HostTime.hourAt(begin);
            long next = (hour + 1) * SECONDS_PER_HOUR;
            double share = end > next ? (double) (next - begin) / (end - begin) : 1;
            GpuTime first = new GpuTime(Math.round(share * time.all()), Math.round(share * time.idle()), time.joules());
            log.add(hour, user, first);
            if (share < 1) {
                log.add(hour + 1, user, new GpuTime(time.all() - first.all(), time.idle() - first.idle()));
            }
        }

        private static List<Entry> parse(String line) {
            Matcher energy = ENERGY.matcher(line);
            if (energy.matches()) {
                GpuTime time = new GpuTime(0, 0, Long.parseLong(energy.group(2)));
                return energy.group(3).isEmpty() || PrintableText.isPrintable(energy.group(3), 128)
                        ? List.of(new Entry(Long.parseLong(energy.group(1)), energy.group(3), time))
                        : List.of();
            }
            Matcher parts = ENTRY.matcher(line);
            if (!parts.matches() || !PrintableText.isPrintable(parts.group(4), 128)) {
                return List.of();
            }
            GpuTime time = new GpuTime(Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
            return time.all() <= MOST_MILLIS && time.idle() <= time.all()
                    ? List.of(new Entry(Long.parseLong(parts.group(1)), parts.group(4), time))
                    : List.of();
        }
    }
}
