package org.corelink.job.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Reservations as text. Each line has, separated by tabulators, the indexes of the GPUs, when it ends (0 = with its program), since
 * when it is unused (0 = in use), both in seconds since 1970, the user, and the purpose: {@code 0,1 1766253600 0 anna thesis run}.
 *
 * @param reservations its content
 * @param damaged number of lines that were ignored
 */
record ReservationText(List<Reservation> reservations, int damaged) {
    private static final Pattern LINE =
            Pattern.compile("([0-9]{1,3}(?:,[0-9]{1,3}){0,15})\t([0-9]{1,12})\t([0-9]{1,12})\t([^\t]+)\t([^\t]*)");

    static String write(List<Reservation> reservations) {
        return reservations.stream()
                .map(each -> each.gpus().stream().map(String::valueOf).collect(Collectors.joining(",")) + "\t"
                        + seconds(each.end()) + "\t" + seconds(each.unusedSince()) + "\t" + each.user() + "\t"
                        + each.purpose() + "\n")
                .collect(Collectors.joining());
    }

    private static long seconds(@Nullable Instant time) {
        return time == null ? 0 : time.getEpochSecond();
    }

    private static @Nullable Instant time(String seconds) {
        long number = Long.parseLong(seconds);
        return number == 0 ? null : Instant.ofEpochSecond(number);
    }

    static ReservationText read(String text) {
        List<Reservation> read = new ArrayList<>();
        int damaged = 0;
        for (String line : text.lines().toList()) {
            Matcher parts = LINE.matcher(line);
            if (parts.matches()
                    && PrintableText.isPrintable(parts.group(4), 128)
                    && PrintableText.isPrintable(parts.group(5), Reservation.MAX_PURPOSE)) {
                read.add(new Reservation(
                        Arrays.stream(parts.group(1).split(",", -1))
                                .map(Integer::valueOf)
                                .toList(),
                        parts.group(4),
                        time(parts.group(2)),
                        parts.group(5),
                        time(parts.group(3)),
                        false));
            } else {
                damaged++;
            }
        }
        return new ReservationText(read, damaged);
    }
}
