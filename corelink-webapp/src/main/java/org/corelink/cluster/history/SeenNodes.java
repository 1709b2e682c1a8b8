package org.corelink.cluster.history;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.jspecify.annotations.Nullable;

/**
 * The nodes whose gossip arrives at a console, in a file of its data folder. Programs beside the console read it: a joined
 * node looks there for its CA at a new address, and a key rotation checks which nodes run.
 *
 * <p>A line has the address of a node, and its name if gossip can read it. A line {@code ca-port 47203 10.1.2.3} has the port for a CA on
 * a node. The file is written when the nodes change, and its
 * modification time advances while the console runs.
 *
 * @param nodes at most one for each address
 * @param time when the console confirmed them last; {@link Instant#EPOCH} if no console has run yet
 */
@Impure
public record SeenNodes(List<SeenNode> nodes, Instant time) {
    public static final String FILE = "seen-nodes";

    /** Time between two updates of an unchanged file. */
    static final Duration REFRESH = Duration.ofSeconds(30);

    private static final System.Logger LOG = System.getLogger(SeenNodes.class.getName());

    /** Former versions ignore it, because it begins with no address. */
    private static final Pattern CA_PORT = Pattern.compile("(?m)^ca-port ([0-9]{1,5}) (\\S++)$");

    /** More than all members and rejected sources need. */
    private static final int MAX_BYTES = 64 * 1024;

    public SeenNodes {
        nodes = List.copyOf(nodes);
    }

    /**
     * A node whose gossip arrives.
     *
     * @param address IP address
     * @param name empty if the node uses keys that this node does not have
     * @param caPort port for a CA on the node, if it has published one
     */
    public record SeenNode(
            String address, String name, @Nullable Integer caPort) {
        public SeenNode(String address, String name) {
            this(address, name, null);
        }
    }

    /** Whether the console still runs, so that a node that is not listed is off or out of reach. */
    public boolean isCurrent(Instant now) {
        return Duration.between(time, now).compareTo(REFRESH.multipliedBy(3)) < 0;
    }

    /**
     * Reads the file of a data folder.
     *
     * @throws IOException if it exists and cannot be read
     */
    public static SeenNodes read(Path data) throws IOException {
        Path file = data.resolve(FILE);
        try {
            Instant time = Files.getLastModifiedTime(file).toInstant();
            String text = new String(
                    PrivateFile.read(file, MAX_BYTES).orElseThrow(() -> new NoSuchFileException(file.toString())),
                    StandardCharsets.UTF_8);
            Map<String, Integer> caPorts = new HashMap<>();
            CA_PORT.matcher(text).results().forEach(line -> caPorts.put(line.group(2), Integer.valueOf(line.group(1))));
            return new SeenNodes(
                    text.lines()
                            .flatMap(SeenNodes::parse)
                            .map(node -> new SeenNode(node.address(), node.name(), caPorts.get(node.address())))
                            .toList(),
                    time);
        } catch (NoSuchFileException e) {
            return new SeenNodes(List.of(), Instant.EPOCH);
        }
    }

    /** The node of a line. The console soon replaces a damaged file, so an invalid line is no node, and no error. */
    private static Stream<SeenNode> parse(String line) {
        String[] fields = line.split(" ", 2);
        try {
            return Stream.of(new SeenNode(
                    InetAddress.ofLiteral(fields[0]).getHostAddress(), fields.length == 2 ? fields[1] : ""));
        } catch (IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "a line of " + FILE + " is damaged", e);
            return Stream.empty();
        }
    }

    /** Writes the file of a data folder, or only its time if the nodes are the same. */
    void write(Path data) throws IOException {
        Path file = data.resolve(FILE);
        byte[] text = nodes.stream()
                .map(node -> (node.address() + " " + node.name()).strip() + "\n"
                        + (node.caPort() == null ? "" : "ca-port " + node.caPort() + " " + node.address() + "\n"))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
        if (!Arrays.equals(text, PrivateFile.read(file, MAX_BYTES).orElse(null))) {
            PrivateFile.replace(file, text);
        }
        Files.setLastModifiedTime(file, FileTime.from(time));
    }
}
