package org.corelink.feature.alert.notify;

import java.util.List;
import java.util.Locale;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.node.label.Label;
import org.jspecify.annotations.Nullable;

/**
 * A line of the file that sends the usage of each month by mail.
 *
 * @param channel the mail server and all recipients
 * @param label of the nodes that count; null for the whole cluster
 * @param hasPeople whether it names people
 */
public record Report(Channel channel, @Nullable Label label, boolean hasPeople) {
    /** The same for each recipient alone, so that an address that fails does not repeat the mail to the others. */
    public List<Report> single() {
        return channel.arguments().stream()
                .map(recipient -> new Report(channel.only(List.of(recipient)), label, hasPeople))
                .toList();
    }

    /** Names the mail to a recipient in the records of all consoles. It stays the same if the server changes. */
    public int key() {
        return AlertSubject.hash("report " + channel.target().toLowerCase(Locale.ROOT) + " " + subject());
    }

    /** Names the line in forms. */
    public int hash() {
        return AlertSubject.hash(channel.hash() + " " + subject() + " " + hasPeople);
    }

    /** The label; empty for the whole cluster. */
    public String subject() {
        return label == null ? "" : label.toString();
    }
}
