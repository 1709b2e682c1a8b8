package org.corelink.node.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The PID namespace of this process. */
public final class PidNamespace {
    /** The kernel gives this fixed number to the PID namespace of the host. */
    private static final String OF_HOST = "pid:[4026531836]";

    /** A test sandbox names its namespace in this variable, because that has every process on its stand-in GPUs. */
    private static final String TEST_HOST = "TEST_HOST_PID_NAMESPACE";

    private PidNamespace() {}

    /** Whether this process is in the host's PID namespace, and not in that of a container. */
    public static boolean isOfHost(Path proc) {
        try {
            String own = Files.readSymbolicLink(proc.resolve("self/ns/pid")).toString();
            return own.equals(OF_HOST) || own.equals(System.getenv(TEST_HOST));
        } catch (IOException e) {
            // A kernel without PID namespaces.
            return true;
        }
    }
}
