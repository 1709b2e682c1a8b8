package org.corelink.server.gossip;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.gossip.Mode;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.SettingsFile.SettingsException;

/**
 * The order to turn off unencrypted traffic on all nodes. It's stored in the data directory, because the container of
 * {@code corelink start} can't write next to the keys.
 *
 * @param cluster ID of the cluster that it applies to
 * @param number greater than that of all earlier orders
 * @param isActive false after an admin has switched this node back. Only a later order applies here then
 */
public record EncryptionOrder(long cluster, long number, boolean isActive) {
    public static final String FILE = "encrypted-only";

    /** Leaves room for later orders, whatever a node publishes. */
    static final long MAX_NUMBER = 999_999_999_999_999L;

    private static final int MAX_BYTES = 256;
    private static final Pattern LINE = Pattern.compile("([0-9a-f]{16}) ([0-9]{1,15}) (on|off)");

    /**
     * A new order. The clock also puts it after the orders of nodes that are offline now.
     *
     * @param previous the highest known number, or 0
     */
    public static EncryptionOrder after(long previous, long cluster, Instant now) {
        return new EncryptionOrder(cluster, Math.min(Math.max(previous + 1, now.getEpochSecond()), MAX_NUMBER), true);
    }

    /**
     * Reads a stored order; empty if the file doesn't exist.
     *
     * @throws IOException if the file can't be read or is corrupt
     */
    public static Optional<EncryptionOrder> read(Path file) throws IOException {
        try {
            Matcher line =
                    LINE.matcher(new String(RegularFile.read(file, MAX_BYTES), StandardCharsets.ISO_8859_1).strip());
            if (!line.matches()) {
                throw new SettingsException("it's corrupt. Delete it, and turn off unencrypted traffic again");
            }
            return Optional.of(new EncryptionOrder(
                    HexFormat.fromHexDigitsToLong(line.group(1)),
                    Long.parseLong(line.group(2)),
                    line.group(3).equals("on")));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /** The content of the file. */
    public String text() {
        return HexFormat.of().toHexDigits(cluster) + " " + number + (isActive ? " on\n" : " off\n");
    }

    /** The same order, no longer followed by this node. */
    public EncryptionOrder withdrawn() {
        return new EncryptionOrder(cluster, number, false);
    }

    /** The mode of a node with this order and this stored mode. */
    public Mode applyTo(Mode stored) {
        return isActive && stored == Mode.MIXED ? Mode.SEALED : stored;
    }
}
