package org.corelink.host.certificates;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames.HostId;
import org.corelink.shared.Impure;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.text.ShellWord;

/**
 * Finds the folder of a host by the host's id. So a host keeps its keys and settings when its name changes, also if several
 * hosts share a home directory. The file {@value #FILE} has a line for each host: folder, machine id, network cards. A folder
 * without a line is older than that file, and is found by its name.
 */
@Impure
final class HostFolders {
    private static final System.Logger LOG = System.getLogger(HostFolders.class.getName());
    static final String FILE = "hosts";

    private static final Set<String> LOCAL =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "bcachefs", "jfs", "tmpfs", "overlay");

    private final StoreFolder store;
    private final GuardedFiles files;
    private final BooleanSupplier isShared;

    /** {@code isShared} states whether several hosts may use {@code store}. */
    HostFolders(StoreFolder store, GuardedFiles files, BooleanSupplier isShared) {
        this.store = store;
        this.files = files;
        this.isShared = isShared;
    }

    /** Whether a folder, which need not exist, is on a network file system. */
    static boolean isOnNetwork(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        try {
            return !LOCAL.contains(Files.getFileStore(existing).type());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't determine the file system type", e);
            return true;
        }
    }

    private record Entry(String folder, HostId host) {
        static Entry parse(SettingsEntry line) throws IOException {
            String[] fields = line.text().split(" ", -1);
            if (fields.length < 2 || fields.length > 3) {
                throw line.fault("\"" + line.text() + "\" must be a directory name and a machine ID");
            }
            Set<String> cards = fields.length == 3 ? Set.of(fields[2].split(",", -1)) : Set.of();
            return new Entry(fields[0], new HostId(fields[1], cards));
        }

        String format() {
            String cards = host.cards().stream().sorted().collect(Collectors.joining(","));
            return (folder + " " + host.machineId() + " " + cards).strip() + "\n";
        }
    }

    /**
     * The name of a host's folder, which need not exist yet.
     *
     * @throws StoreException if several folders are possible; the message has the commands that select one
     */
    String of(HostNames host) throws StoreException {
        if (!host.id().isKnown()) {
            return CertificateStore.fileName(host.name());
        }
        List<Entry> entries = read();
        // The last line has priority, because the command in the message adds a line.
        Optional<Entry> known =
                entries.stream().filter(entry -> isOf(entry, host.id())).reduce((_, last) -> last);
        return known.isPresent() ? known.get().folder() : adopted(host, entries);
    }

    /** Stores which folder belongs to the host. Under the lock of the store. */
    String claim(HostNames host) throws StoreException, IOException {
        String folder = of(host);
        if (host.id().isKnown()) {
            Entry own = new Entry(folder, host.id());
            List<Entry> entries = read();
            if (!entries.contains(own)) {
                Stream<Entry> others =
                        entries.stream().filter(entry -> !entry.folder().equals(folder) && !isOf(entry, host.id()));
                files.replace(
                        store.resolve(FILE),
                        Stream.concat(others, Stream.of(own)).map(Entry::format).collect(Collectors.joining()));
            }
        }
        return folder;
    }

    private boolean isOf(Entry entry, HostId host) {
        return entry.host().machineId().equals(host.machineId())
                && !(entry.host().hasOtherCardsThan(host) && isShared.getAsBoolean());
    }

    /** The folder that this host used before this file existed, or a new one. */
    private String adopted(HostNames host, List<Entry> entries) throws StoreException {
        String named = CertificateStore.fileName(host.name());
        Set<String> taken = entries.stream().map(Entry::folder).collect(Collectors.toSet());
        List<String> free = all().stream().filter(name -> !taken.contains(name)).toList();
        Optional<String> old = old(named, free);
        boolean isOldNameLikely = free.stream().anyMatch(name -> !old.equals(Optional.of(name)) && isProtected(name));
        if (old.isPresent() && (isProtected(old.get()) || isShared.getAsBoolean() || !isOldNameLikely)) {
            return old.get();
        }
        if (isOldNameLikely || (taken.contains(named) && isProtected(named))) {
            throw undecided(host, named);
        }
        return taken.contains(named) ? named + "-" + host.id().machineId() : named;
    }

    private Optional<String> old(String named, List<String> free) {
        if (free.contains(named)) {
            return Optional.of(named);
        }
        List<String> ofShortName = free.stream()
                .filter(name -> shortName(name).equals(shortName(named)))
                .toList();
        if (ofShortName.size() == 1) {
            return Optional.of(ofShortName.getFirst());
        }
        return free.size() == 1 && !isShared.getAsBoolean() ? Optional.of(free.getFirst()) : Optional.empty();
    }

    private StoreException undecided(HostNames host, String named) {
        String file = ShellWord.of(store.resolve(FILE));
        StringBuilder advice =
                new StringBuilder("If this node was renamed, pick its directory with one of these commands:");
        all().forEach(name -> advice.append("\n  ").append(line(name, host, file)));
        return StoreException.unusable(
                store.nodes(),
                "it's unclear which directory belongs to " + host.name() + ", and some contain keys or settings",
                advice + "\nIf this is a new node:\n  "
                        + line(named + "-" + host.id().machineId(), host, file),
                null);
    }

    private static String line(String folder, HostNames host, String file) {
        return "echo '" + folder + " " + host.id().machineId() + "' >> " + file;
    }

    private List<Entry> read() throws StoreException {
        Path file = store.resolve(FILE);
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            List<Entry> entries = new ArrayList<>();
            for (SettingsEntry line :
                    SettingsFile.parse(files.readPublic(file).getBytes(StandardCharsets.ISO_8859_1))) {
                entries.add(Entry.parse(line));
            }
            return entries;
        } catch (IOException e) {
            throw StoreException.unusable(file, String.valueOf(e.getMessage()), "Fix or delete that line.", e);
        }
    }

    private Set<String> all() {
        Set<String> names = new TreeSet<>();
        for (String parent : List.of("nodes", "data")) {
            String[] found = store.resolve(parent).toFile().list((_, name) -> !name.startsWith("."));
            names.addAll(found == null ? List.of() : Arrays.asList(found));
        }
        return names;
    }

    /** Whether the folder has files that restrict access to the node. */
    private boolean isProtected(String name) {
        Path node = store.resolve("nodes").resolve(name);
        Path data = store.resolve("data").resolve(name);
        return Stream.concat(
                        Stream.of(
                                node.resolve("gossip-keys"),
                                node.resolve("current").resolve("issuer")),
                        CertificateStore.SETTINGS.stream().map(data::resolve))
                .anyMatch(Files::exists);
    }

    private static String shortName(String name) {
        return name.replaceFirst("\\..*", "");
    }
}
