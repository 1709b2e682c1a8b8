package org.corelink.feature.alert.notify;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.node.alert.AlertCopy;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.FolderWatch;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.files.WatchedFile;
import org.corelink.shared.files.WatchedFile.Content;
import org.corelink.shared.files.WatchedFile.WhileInvalid;
import org.corelink.shared.text.TypedText;
import org.jspecify.annotations.Nullable;

/**
 * This node's copy of the file of alerts. Any thread.
 */
@Impure
public final class SettingsCopy {
    /** Far more than anybody writes by hand. */
    static final int MAX_BYTES = 1 << 16;

    private static final State NONE = new State(AlertSettings.DEFAULT, null, null);

    private final Path file;
    private final WatchedFile<State> watched;

    public SettingsCopy(Path file) {
        this.file = file;
        this.watched = new WatchedFile<>(file, WhileInvalid.PREVIOUS, NONE, SettingsCopy::read);
    }

    /**
     * The result of the last look.
     *
     * @param copy null if there is no valid file
     * @param problem why the newest content does not apply; null if it does
     */
    public record State(
            AlertSettings settings,
            @Nullable AlertCopy copy,
            @Nullable String problem) {}

    /** Without previous settings, the valid lines apply, so that one invalid line does not silence all channels. */
    public State state() {
        State applied = watched.applied().orElse(NONE);
        List<String> problems = watched.problems();
        return new State(
                applied.settings(), applied.copy(), problems.isEmpty() ? null : SettingsFile.summary(problems));
    }

    /** Reads the file now. */
    public void look() {
        var _ = watched.read();
    }

    /** Reads the file regularly from now on. */
    public void watch(FolderWatch folder) {
        folder.repeat("checking the alerts file", FolderWatch.ROUND, () -> {
            var _ = watched.readBlocking();
        });
    }

    private static Content<State> read(Path file) throws IOException {
        List<SettingsEntry> entries = SettingsFile.read(file);
        String text = entries.stream().map(SettingsEntry::text).collect(Collectors.joining("\n"));
        Instant time = Files.getLastModifiedTime(file).toInstant().truncatedTo(ChronoUnit.SECONDS);
        AlertFile.Reading reading = AlertFile.read(entries);
        return new Content<>(
                new State(reading.settings(), new AlertCopy(AlertSubject.hash(text), time), null), reading.problems());
    }

    /** The text of the file; empty if there is none. */
    public String text() throws IOException {
        byte[] content = PrivateFile.read(file, MAX_BYTES + 1).orElse(new byte[0]);
        String text = TypedText.decode(content);
        if (content.length > MAX_BYTES || text.indexOf('\0') >= 0 || text.indexOf('\uFFFD') >= 0) {
            throw new IOException("the alerts file is too large or isn't UTF-8. Shorten it or save it as UTF-8");
        }
        return text;
    }

    /**
     * The text that an administrator has entered, with the secrets that are hidden in it.
     *
     * @param password that the administrator has entered, too; null for none
     * @throws IllegalArgumentException if the text is invalid; the message states the reason
     */
    public String check(String entered, @Nullable MailPassword password) throws IOException {
        String before = text();
        String text = Secrets.restore(entered.replace("\r\n", "\n"), before);
        if (text.length() > MAX_BYTES / 3) {
            throw new IllegalArgumentException("the text is longer than " + MAX_BYTES / 3 + " characters");
        }
        try {
            AlertSettings next = AlertFile.parse(SettingsFile.parse(text.getBytes(StandardCharsets.UTF_8)));
            List<Channel> known = state().settings().allChannels().toList();
            next.allChannels()
                    .filter(channel -> channel.isPrivileged()
                            && (password == null || !password.isOf(channel))
                            && known.stream().noneMatch(channel::hasSamePrivileges))
                    .findFirst()
                    .ifPresent(channel -> {
                        throw new IllegalArgumentException("\"" + channel.label()
                                + "\" runs a command or uses a password file, so it can only be added on the node."
                                + " Edit "
                                + file);
                    });
            return text;
        } catch (SettingsException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Replaces the file by a text that {@link #check} has returned. */
    public void write(String text) throws IOException {
        PrivateFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
        MailPassword.removeUnused(file.resolveSibling(""), text);
    }
}
