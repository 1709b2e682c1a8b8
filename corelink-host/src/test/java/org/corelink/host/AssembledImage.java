package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.corelink.host.release.Shell;
import org.corelink.testing.FreePorts;

/** The image that the build has assembled, as a user starts it. */
final class AssembledImage {
    /** Its folder. */
    static final Path FOLDER = Path.of(System.getProperty("corelink.image"));

    private AssembledImage() {}

    /** {@code corelink} with these arguments, as the list of a process. */
    static List<String> command(String... arguments) {
        return command(FOLDER, arguments);
    }

    /** The same of a copy of the image. */
    static List<String> command(Path image, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(image.resolve("lib/launch").toString(), "org.corelink.host.HostMain"));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Copies it into a folder, which all users can then read. The original can be in a home folder that they cannot enter. */
    static Path copyForEverybody(Path folder) throws IOException, InterruptedException {
        return copyForEverybody(folder, FOLDER);
    }

    static Path copyForEverybody(Path folder, Path image) throws IOException, InterruptedException {
        // The class cache only fits jars with the same times.
        String script = "cp -r --preserve=timestamps \"$0\" \"$1/image\" && chmod -R a+rX \"$1\"";
        assertThat(Shell.run("bash", "-c", script, image.toString(), folder.toString()))
                .isEqualToIgnoringWhitespace("0");
        return folder.resolve("image");
    }

    /** A console alone with itself: gossip on loopback, on ports that nobody else has. */
    static List<String> serve(Path image, int port) throws IOException {
        return command(
                image,
                "--serve",
                "--port",
                Integer.toString(port),
                "--gossip-port",
                Integer.toString(FreePorts.pair()),
                "--interface",
                "lo");
    }
}
