package org.corelink.node;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.corelink.gossip.Payload;

/**
 * Data of a feature in the state that nodes exchange. It travels in sealed clusters only.
 *
 * @param number of this section, from 0 to {@value #MAX_NUMBER}, and never of another one
 * @param writer gives at most {@value #MAX_BYTES} bytes. Longer data is not published
 * @param reader throws a {@link RuntimeException} for invalid bytes. Newer versions can append bytes, which it ignores
 */
public record Section<T>(int number, Function<T, byte[]> writer, Function<byte[], T> reader) {
    /** Highest number of a section. */
    public static final int MAX_NUMBER = 255;

    /** Longest data of a section. */
    public static final int MAX_BYTES = 1_024;

    /** The sections of a node by number, including those that only newer versions know. */
    public record Sections(SortedMap<Integer, Payload> bytes) {
        /** A node without sections. */
        public static final Sections NONE = new Sections(new TreeMap<>());

        public Sections {
            bytes = Collections.unmodifiableSortedMap(new TreeMap<>(bytes));
        }

        /** The data of this section; empty if the node has not sent it, or if it is invalid. */
        public <T> Optional<T> get(Section<T> section) {
            Payload data = bytes.get(section.number);
            try {
                return Optional.ofNullable(data).map(Payload::toByteArray).map(section.reader);
            } catch (RuntimeException e) {
                // A node can send any bytes. What its feature cannot read is unknown.
                return Optional.empty();
            }
        }

        /** The same sections with this data. */
        public <T> Sections with(Section<T> section, T data) {
            byte[] written = section.writer.apply(data);
            SortedMap<Integer, Payload> all = new TreeMap<>(bytes);
            all.remove(section.number);
            if (written.length <= MAX_BYTES) {
                all.put(section.number, Payload.of(written));
            }
            return new Sections(all);
        }
    }
}
