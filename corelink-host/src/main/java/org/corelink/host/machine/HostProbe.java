package org.corelink.host.machine;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.gossip.net.NetworkInterfaces;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.certificates.HostNames.HostId;
import org.corelink.host.machine.HostFacts.InvokingUser;
import org.corelink.host.machine.HostFacts.ProcessFacts;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.Command;
import org.corelink.node.owner.PasswdFile;
import org.corelink.server.process.PortOwner;
import org.corelink.shared.Impure;
import org.corelink.shared.files.ForeignFile;
import org.corelink.shared.files.TimedReads;
import org.jspecify.annotations.Nullable;

/** Reads facts about this host and this process. Blocks for {@value #NAME_SERVER_SECONDS} s at most. */
@Impure
public class HostProbe {
    private static final int NAME_SERVER_SECONDS = 2;

    /** Time limit for a directory of accounts, which may be asked for the first time. */
    private static final Duration DIRECTORY_TIME = Duration.ofSeconds(20);

    /** Bit of {@code CAP_NET_BIND_SERVICE} in capability sets (linux/capability.h). */
    private static final int CAP_NET_BIND_SERVICE = 10;

    private static final Pattern EFFECTIVE = Pattern.compile("^CapEff:\\s*([0-9a-f]+)$", Pattern.MULTILINE);
    private static final int HEXADECIMAL = 16;

    /** Default of {@code net.ipv4.ip_unprivileged_port_start}. */
    private static final int FIRST_FREE_PORT = 1_024;

    private final Map<String, String> environment;

    /** {@code environment} has the environment variables of this process. */
    public HostProbe(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    public ProcessFacts process() {
        boolean root = isRoot();
        return new ProcessFacts(
                user(),
                root,
                root || hasCapability(CAP_NET_BIND_SERVICE),
                firstFreePort(),
                isLibraryPresent("libpam.so.0"));
    }

    public String hostName() {
        return readOr("/proc/sys/kernel/hostname", "localhost").strip();
    }

    /** Whether the first program with this name on the PATH belongs to a snap, which is a link to {@code /usr/bin/snap}. */
    boolean isFromSnap(String program) {
        for (String directory : environment.getOrDefault("PATH", "").split(":", -1)) {
            try {
                return Path.of(directory, program).toRealPath().endsWith("snap");
            } catch (IOException e) {
                // Not in this directory.
            }
        }
        return false;
    }

    /** The id of this host, which does not depend on its name. */
    public HostId hostId() {
        Set<String> cards = new HashSet<>();
        try (DirectoryStream<Path> interfaces = Files.newDirectoryStream(Path.of("/sys/class/net"))) {
            for (Path card : interfaces) {
                // Bridges and tunnels have no device.
                if (Files.exists(card.resolve("device"))) {
                    cards.add(readOr(card.resolve("address").toString(), "").strip());
                }
            }
        } catch (IOException e) {
            return HostId.of(machineId(), Set.of());
        }
        cards.remove("");
        return HostId.of(machineId(), cards);
    }

    private static String machineId() {
        return readOr("/etc/machine-id", readOr("/var/lib/dbus/machine-id", "")).strip();
    }

    /** The fully qualified name from the resolver; null if there is none within the time limit. */
    public @Nullable String qualifiedName() {
        CompletableFuture<String> asked = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("own-name").start(() -> asked.complete(canonicalName()));
        try {
            String name = asked.get(NAME_SERVER_SECONDS, TimeUnit.SECONDS);
            boolean useful = name.contains(".") && name.chars().anyMatch(Character::isLetter) && !name.contains(":");
            return useful && !name.startsWith("localhost") ? name : null;
        } catch (TimeoutException | ExecutionException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /**
     * All addresses of the active network interfaces.
     *
     * @throws IOException if the system call fails
     */
    public List<Attachment> attachments() throws IOException {
        return attachments(_ -> true);
    }

    /**
     * The same without the addresses of bridges for containers and virtual machines, which other hosts cannot reach.
     *
     * @throws IOException if the system call fails
     */
    public List<Attachment> reachableAttachments() throws IOException {
        return attachments(name -> !NetworkInterfaces.isVirtual(name));
    }

    private static List<Attachment> attachments(Predicate<String> isWanted) throws IOException {
        Comparator<String> byUse = NetworkInterfaces.byUse();
        return NetworkInterface.networkInterfaces()
                .filter(networkInterface -> isWanted.test(networkInterface.getName()))
                .sorted(Comparator.comparing(NetworkInterface::getName, byUse))
                .flatMap(HostProbe::attachmentsOf)
                .toList();
    }

    private static Stream<Attachment> attachmentsOf(NetworkInterface networkInterface) {
        boolean isGuestBridge = NetworkInterfaces.isGuestBridge(networkInterface.getName());
        return networkInterface.getInterfaceAddresses().stream()
                .map(address -> new Attachment(address.getAddress(), address.getNetworkPrefixLength(), isGuestBridge));
    }

    /**
     * The names of all network interfaces.
     *
     * @throws IOException if the system call fails
     */
    public List<String> interfaces() throws IOException {
        return NetworkInterface.networkInterfaces()
                .map(NetworkInterface::getName)
                .sorted()
                .toList();
    }

    /** The user whose process listens on a TCP port: the name, or the number if the account is not in /etc/passwd. */
    public Optional<String> portUser(int port) {
        return PortOwner.ofTcp(port)
                .map(owner -> PasswdFile.nameOf(owner.uid(), ForeignFile.readOrEmpty(PasswdFile.PATH))
                        .orElse("user " + owner.uid()));
    }

    /** The folders in which users of this host have run CoreLink, as far as this process can see them. */
    public List<Path> dataFolders() {
        return PasswdFile.homes(ForeignFile.readOrEmpty(PasswdFile.PATH)).stream()
                .map(home -> home.resolve(".corelink"))
                .filter(HostProbe::hasNodes)
                .toList();
    }

    private static boolean hasNodes(Path folder) {
        try {
            // Homes in one directory usually share a file server, so one timeout covers them all.
            Path homes = folder.resolve("../..").normalize();
            return TimedReads.call(
                    homes.getNameCount() == 0 ? folder : homes, () -> Files.isDirectory(folder.resolve("nodes")));
        } catch (IOException e) {
            // Not visible to this process. The timeout has been logged.
            return false;
        }
    }

    /** The home folder of an account of this host or its directory service. */
    public Optional<Path> homeOf(String account) {
        return PasswdFile.homeOf(account, ForeignFile.readOrEmpty(PasswdFile.PATH))
                .or(() -> PasswdFile.homeOf(account, directoryEntry(account)));
    }

    /** The line of an account that is not in /etc/passwd; empty if there is none. */
    private static String directoryEntry(String account) {
        try {
            Command command = new Command(List.of("getent", "passwd", "--", account), DIRECTORY_TIME);
            return ChildProcess.run(command, _ -> {}).text();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /** The folder at or above {@code path} on which a file system of /etc/fstab is not mounted. */
    public Optional<Path> missingFileSystem(Path path) {
        return new MountTable(readOr("/etc/fstab", ""), readOr("/proc/self/mountinfo", "")).missingAbove(path);
    }

    private InvokingUser user() {
        @Nullable String sudoUser = environment.get("SUDO_USER");
        if (isRoot() && sudoUser != null && !sudoUser.equals("root")) {
            Optional<Path> home = Optional.ofNullable(environment.get("SUDO_HOME"))
                    .map(Path::of)
                    .or(() -> homeOf(sudoUser));
            if (home.isPresent()) {
                return new InvokingUser(sudoUser, home.get(), true);
            }
        }
        Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
        return new InvokingUser(System.getProperty("user.name"), home.toAbsolutePath(), false);
    }

    private static boolean isRoot() {
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean hasCapability(int bit) {
        Matcher effective = EFFECTIVE.matcher(readOr("/proc/self/status", ""));
        return effective.find() && (Long.parseUnsignedLong(effective.group(1), HEXADECIMAL) >> bit & 1) == 1;
    }

    private static int firstFreePort() {
        String text =
                readOr("/proc/sys/net/ipv4/ip_unprivileged_port_start", "").strip();
        return text.matches("\\d{1,5}") ? Integer.parseInt(text) : FIRST_FREE_PORT;
    }

    private static boolean isLibraryPresent(String name) {
        return List.of("/lib", "/lib64", "/usr/lib", "/usr/lib64").stream()
                .map(Path::of)
                .anyMatch(folder -> Files.exists(folder.resolve(name)) || isBelow(folder, name));
    }

    /** Debian has a folder for each architecture. */
    private static boolean isBelow(Path folder, String name) {
        try (DirectoryStream<Path> architectures = Files.newDirectoryStream(folder, "*-linux-gnu*")) {
            for (Path architecture : architectures) {
                if (Files.exists(architecture.resolve(name))) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    private static String canonicalName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            return "";
        }
    }

    static String readOr(String file, String otherwise) {
        String text = ForeignFile.readOrEmpty(Path.of(file));
        // Some kernels and containers do not have these files.
        return text.isEmpty() ? otherwise : text;
    }
}
