package org.corelink.gossip.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/** Every datagram under {@code golden}, good and bad: where fuzzing starts from. */
final class GoldenDatagrams {
    private GoldenDatagrams() {}

    static Stream<byte[]> all() {
        return files("/golden").stream().map(GoldenDatagrams::bytes);
    }

    /** Inputs that {@code ./verify --soak} has found. Every fuzz target replays all of them. */
    static Stream<byte[]> findings() {
        return files("/findings/datagrams").stream().map(GoldenDatagrams::bytes);
    }

    /** The deciphered content of the sealed datagrams. */
    static Stream<byte[]> plaintexts() {
        return files("/golden").stream()
                .filter(file -> file.getParent().endsWith("sealed"))
                .map(file -> property("plaintext", bytes(file)))
                .map(HexFormat.of()::parseHex);
    }

    private static String property(String name, byte[] file) {
        Properties properties = new Properties();
        try {
            properties.load(new ByteArrayInputStream(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty(name);
    }

    private static List<Path> files(String directory) {
        try (Stream<Path> files =
                Files.walk(Path.of(GoldenDatagrams.class.getResource(directory).toURI()))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException | URISyntaxException e) {
            throw new AssertionError("the golden datagrams are on the class path, in a folder", e);
        }
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
