package org.corelink.node.label;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.FolderWatch;
import org.corelink.shared.files.SettingsEdit;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.WatchedFile;
import org.corelink.shared.files.WatchedFile.Content;
import org.corelink.shared.files.WatchedFile.WhileInvalid;
import org.corelink.shared.text.TypedText;

/**
 * Reads the labels of this node every two seconds, from the file {@value #FILE} of its data folder. Invalid lines are logged and
 * ignored.
 */
@Impure
public final class LabelWatch {
    public static final String FILE = "labels";

    private static final int MAX_BYTES = 1 << 20;

    private final Path file;
    private final WatchedFile<List<Label>> watched;
    private final List<Label> options;
    private final Runnable onChange;
    private final Executor thread;

    private volatile List<Label> labels;

    /** A watch that reads nothing yet: see {@link #start}. */
    LabelWatch(Path data, Executor thread, List<Label> options, Runnable onChange) {
        this.thread = thread;
        this.file = data.resolve(FILE);
        this.options = List.copyOf(options);
        this.onChange = onChange;
        this.labels = LabelFile.of(List.of(), ZoneId.systemDefault(), options).labels();
        this.watched = new WatchedFile<>(file, WhileInvalid.VALID_LINES, labels, this::read);
    }

    /**
     * Begins to read.
     *
     * @param data the data folder of this node
     * @param options labels from the options of this node
     * @param onChange called on the thread of the watch after each change
     */
    public static LabelWatch start(Path data, FolderWatch folder, List<Label> options, Runnable onChange) {
        LabelWatch watch = new LabelWatch(data, folder::run, options, onChange);
        folder.repeat("Checking the labels", FolderWatch.ROUND, watch::look);
        return watch;
    }

    /** The current labels, by name. Any thread. */
    public List<Label> labels() {
        return labels;
    }

    /**
     * Sets a label in the file, or removes it if the value is empty. Other lines stay as they are.
     *
     * @return the value as it is published; empty if the label was removed
     * @throws IllegalArgumentException if the label is invalid, or there is nothing to remove
     * @throws IOException if the file cannot be read or written
     */
    public synchronized String set(String name, String value) throws IOException {
        return name.equals(Label.MAINTENANCE) ? setMaintenance(value, "") : set(content(), name, value);
    }

    /** The same for maintenance. Without a new reason, only maintenance that goes on keeps its old one. */
    public synchronized String setMaintenance(String end, String reason) throws IOException {
        byte[] before = content();
        if (!reason.isEmpty()) {
            Label note = new Label(Label.MAINTENANCE_NOTE, reason);
            before = SettingsEdit.set(before, note.name(), note.name() + "=" + SettingsEdit.quoted(note.value()));
            if (labels.stream()
                                    .filter(label -> !Label.isOfMaintenance(label.name()))
                                    .count()
                            + 2
                    > Label.MAX_LABELS) {
                throw new IllegalArgumentException(
                        "it has too many labels to add a reason. Remove one, or leave out the reason");
            }
        } else if (TypedText.field(end).isEmpty()
                || Maintenance.of(labels, Instant.now()).isEmpty()) {
            before = SettingsEdit.remove(before, Label.MAINTENANCE_NOTE);
        }
        return set(before, Label.MAINTENANCE, end);
    }

    private byte[] content() throws IOException {
        return PrivateFile.read(file, MAX_BYTES).orElse(new byte[0]);
    }

    private String set(byte[] before, String name, String value) throws IOException {
        boolean isRemoval = TypedText.field(value).isEmpty();
        String published = isRemoval ? "" : typed(name, value).value();
        byte[] after = isRemoval
                ? SettingsEdit.remove(before, name)
                : SettingsEdit.set(before, name, name + "=" + SettingsEdit.quoted(published));
        if (isRemoval && Arrays.equals(after, before)) {
            throw new IllegalArgumentException("the labels file has no label \"" + name + "\"");
        }
        LabelFile result = LabelFile.of(SettingsFile.parse(after), ZoneId.systemDefault(), options);
        if (!isRemoval && !result.labels().contains(new Label(name, published))) {
            throw new IllegalArgumentException(
                    result.problems().isEmpty()
                            ? "this value can't be saved in the labels file"
                            : result.problems().getLast());
        }
        PrivateFile.replace(file, after);
        thread.execute(this::look);
        return published;
    }

    private static Label typed(String name, String value) {
        return new Label(
                name,
                name.equals(MaintenanceTime.LABEL)
                        ? MaintenanceTime.of(value, ZonedDateTime.now(ZoneId.systemDefault()))
                        : TypedText.field(value));
    }

    /** Reads the file once. If it cannot be read, the labels stay as they are. */
    void look() {
        List<Label> inFile =
                watched.readBlocking().orElseGet(() -> read(List.of()).settings());
        List<Label> now = RestartNotice.addTo(inFile, file.resolveSibling(""), Instant.now());
        if (!now.equals(labels)) {
            labels = now;
            onChange.run();
        }
    }

    private Content<List<Label>> read(Path path) throws IOException {
        return read(SettingsFile.read(path));
    }

    private Content<List<Label>> read(List<SettingsEntry> entries) {
        LabelFile content = LabelFile.of(entries, ZoneId.systemDefault(), options);
        return new Content<>(content.labels(), content.problems());
    }
}
