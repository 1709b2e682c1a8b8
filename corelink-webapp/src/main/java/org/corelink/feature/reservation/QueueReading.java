package org.corelink.feature.reservation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.HostReading;
import org.corelink.node.Section;
import org.corelink.shared.PrintableText;

/**
 * The commands that are queued for a node's GPUs, in order. A node publishes as many as fit in a section. {@code NodeMetric.WAITING} has
 * the total.
 *
 * <p>Section 9 of the payload is UTF-8 text, and is absent while the queue is empty. Each line stands for consecutive equal commands, with
 * tab-separated fields: their number, the GPUs that each needs, the node's uptime in seconds when the first was queued, the user and the
 * command name. Readers ignore further fields and stop at an invalid line.
 */
record QueueReading(List<Group> groups) {
    static final Section<QueueReading> SECTION = new Section<>(9, QueueReading::write, QueueReading::read);

    private static final int MAX_NAME = 40;
    private static final Pattern LINE =
            Pattern.compile("([1-9][0-9]{0,5})\t([0-9]{1,4})\t([0-9]{1,10})\t([^\t]*)\t([^\t]*)(?:\t.*)?");

    /**
     * Equal commands that follow each other, as in a sweep.
     *
     * @param count number of commands
     * @param gpus how many each of them needs
     * @param sinceSeconds the node's uptime when the first one was queued, so that comparing it needs no clock
     */
    record Group(int count, int gpus, long sinceSeconds, String user, String program) {
        Group {
            user = PrintableText.clean(user, MAX_NAME);
            program = PrintableText.clean(program, MAX_NAME);
        }
    }

    static QueueReading of(List<GpuRequest> queue) {
        return grouped(queue.stream()
                .map(each -> new Group(1, each.count(), each.since().toSeconds(), each.user(), each.program()))
                .toList());
    }

    static QueueReading grouped(List<Group> commands) {
        List<Group> groups = new ArrayList<>();
        for (Group next : commands) {
            if (groups.isEmpty() || !isSameCommand(groups.getLast(), next)) {
                groups.add(next);
            } else {
                Group last = groups.removeLast();
                groups.add(new Group(
                        last.count() + next.count(), last.gpus(), last.sinceSeconds(), last.user(), last.program()));
            }
        }
        return new QueueReading(groups);
    }

    private static boolean isSameCommand(Group one, Group other) {
        return one.gpus() == other.gpus()
                && one.user().equals(other.user())
                && one.program().equals(other.program());
    }

    /** An empty queue takes no space. */
    HostReading addTo(HostReading host) {
        return groups.isEmpty() ? host : host.with(SECTION, this);
    }

    private byte[] write() {
        StringBuilder text = new StringBuilder();
        int room = Section.MAX_BYTES;
        for (Group group : groups) {
            String line = group.count() + "\t" + group.gpus() + "\t" + Math.max(0, group.sinceSeconds()) + "\t"
                    + group.user() + "\t" + group.program() + "\n";
            room -= line.getBytes(StandardCharsets.UTF_8).length;
            if (room < 0) {
                break;
            }
            text.append(line);
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Stops at an invalid line, because the positions after it would be wrong. */
    private static QueueReading read(byte[] bytes) {
        return new QueueReading(new String(bytes, StandardCharsets.UTF_8)
                .lines()
                .map(LINE::matcher)
                .takeWhile(Matcher::matches)
                .map(line -> new Group(
                        Integer.parseInt(line.group(1)),
                        Integer.parseInt(line.group(2)),
                        Long.parseLong(line.group(3)),
                        line.group(4),
                        line.group(5)))
                .toList());
    }
}
