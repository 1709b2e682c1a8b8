package org.corelink.auth.pam;

import com.sun.jna.Native;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.jvnet.libpam.impl.PAMLibrary;

/**
 * The command line of the PAM process.
 *
 * @param service the PAM service
 * @param roleGroups the groups that grant roles
 */
@Impure
public record PamCommand(String service, Set<String> roleGroups) {
    private static final String JNA_LIBRARY = "jna.boot.library.path";

    /** A small JVM: it holds a handful of sign-ins and compiles nothing that would be worth more than a first tier. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:+UseCompactObjectHeaders",
            "-Xmx16m",
            "-Xmn4m",
            "-Xss256k",
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=16m",
            "-XX:-UsePerfData",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:GuaranteedSafepointInterval=0",
            "-XX:AsyncDeflationInterval=60000",
            "-XX:ServiceThreadCleanupInterval=60000",
            "-XX:+ExitOnOutOfMemoryError",
            // A crash must write no memory, which may hold a password, to the disk.
            "-XX:-CreateCoredumpOnCrash",
            "-XX:+SuppressFatalErrorMessage",
            "--enable-native-access=ALL-UNNAMED",
            "-Djna.encoding=UTF-8",
            "-XX:+DisableAttachMechanism");

    /** The argument list, of this JVM's own program and no more of its class path than is needed. */
    List<String> arguments(Path folder) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM_OPTIONS);
        // Where this JVM has its copy of JNA's library, so that none is unpacked to a folder that may be full.
        Optional.ofNullable(System.getProperty(JNA_LIBRARY))
                .ifPresent(library -> command.add("-D" + JNA_LIBRARY + "=" + library));
        command.add("-cp");
        command.add(Stream.of(PamServer.class, RegularFile.class, Native.class, PAMLibrary.class)
                .map(type -> ClassPathEntry.of(type).toString())
                .collect(Collectors.joining(System.getProperty("path.separator"))));
        command.add(PamServer.class.getName());
        command.add(folder.toString());
        command.add(service);
        command.addAll(roleGroups);
        return command;
    }

    /**
     * Finds the jar or folder on the class path that a class comes from.
     *
     * <p>The class file is looked up for this. With a class cache, {@link Class#getProtectionDomain} names the place where the cache was
     * made, which may be gone.
     */
    public static final class ClassPathEntry {
        private ClassPathEntry() {}

        /** The jar or folder of a class that is on the class path. */
        public static Path of(Class<?> type) {
            String file = type.getName().replace('.', '/') + ".class";
            URL url = Objects.requireNonNull(type.getResource("/" + file), () -> file + " is not on the class path");
            try {
                if (url.openConnection() instanceof JarURLConnection jar) {
                    return Path.of(jar.getJarFileURL().toURI());
                }
                return Path.of(
                        URI.create(url.toString().substring(0, url.toString().length() - file.length())));
            } catch (IOException | URISyntaxException e) {
                throw new IllegalStateException(url + " is no file", e);
            }
        }
    }
}
