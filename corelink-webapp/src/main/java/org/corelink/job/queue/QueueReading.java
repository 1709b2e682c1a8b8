package org.corelink.job.queue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.job.QueueOrder;
import org.corelink.node.HostReading;
import org.corelink.node.Section;
import org.corelink.shared.PrintableText;

/**
 * The commands that are queued for a node's GPUs, in order. A node publishes as many as fit in a section. {@code NodeMetric.WAITING} has
 * the total.
 *
 * <p>Section 9 of the payload is UTF-8 text, and is absent while the queue is empty. Each line stands for consecutive equal commands, with
 * tab-separated fields: their number, the GPUs that each needs, the node's uptime in seconds when the first was queued, the user and the command name, then {@code fifo} if users don't take turns. Readers ignore further fields and stop at an invalid line.
 */
public record QueueReading(List<Group> groups, QueueOrder order) {
    public static final Section<QueueReading> SECTION = new Section<>(9, QueueReading::write, QueueReading::read);

    private static final int MAX_NAME = 40;
    private static final int MIN_LINE_BYTES = 8;
    private static final Pattern LINE =
            Pattern.compile("([1-9][0-9]{0,5})\t([0-9]{1,4})\t([0-9]{1,10})\t([^\t]*)\t([^\t]*)(\tfifo)?(?:\t.*)?");

    /**
     * Equal commands that follow each other, as in a sweep.
     *
     * @param count number of commands
     * @param gpus how many each of them needs
     * @param sinceSeconds the node's uptime when the first one was queued, so that comparing it needs no clock
     */
    public record Group(int count, int gpus, long sinceSeconds, String user, String program) {
        public Group {
            user = PrintableText.clean(user, MAX_NAME);
            program = PrintableText.clean(program, MAX_NAME);
        }
    }

    public static QueueReading of(List<GpuRequest> queue, QueueOrder order) {
        List<Group> runs = new ArrayList<>();
        for (int start = 0, end = 0; start < queue.size(); start = end) {
            GpuRequest first = queue.get(start);
            while (end < queue.size() && isSameCommand(first, queue.get(end))) {
                end++;
            }
            runs.add(new Group(end - start, first.count(), first.since().toSeconds(), first.user(), first.program()));
            // No more fit into the section.
            if (runs.size() * MIN_LINE_BYTES > Section.MAX_BYTES) {
                break;
            }
        }
        return new QueueReading(runs, order);
    }

    private static boolean isSameCommand(GpuRequest one, GpuRequest other) {
        return one.count() == other.count()
                && one.user().equals(other.user())
                && one.program().equals(other.program());
    }

    /** An empty queue takes no space. */
    public HostReading addTo(HostReading host) {
        return groups.isEmpty() ? host : host.with(SECTION, this);
    }

    private byte[] write() {
        StringBuilder text = new StringBuilder();
        int room = Section.MAX_BYTES;
        for (Group group : groups) {
            String line = group.count() + "\t" + group.gpus() + "\t" + Math.max(0, group.sinceSeconds()) + "\t"
                    + group.user() + "\t" + group.program() + (order == QueueOrder.FIFO ? "\tfifo\n" : "\n");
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
        List<Matcher> lines = new String(bytes, StandardCharsets.UTF_8)
                .lines()
                .map(LINE::matcher)
                .takeWhile(Matcher::matches)
                .toList();
        return new QueueReading(
                lines.stream()
                        .map(line -> new Group(
                                Integer.parseInt(line.group(1)),
                                Integer.parseInt(line.group(2)),
                                Long.parseLong(line.group(3)),
                                line.group(4),
                                line.group(5)))
                        .toList(),
                lines.stream().anyMatch(line -> line.group(6) != null) ? QueueOrder.FIFO : QueueOrder.FAIR);
    }
}
