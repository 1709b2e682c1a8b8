package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.corelink.host.release.Shell;

/** A node with one stand-in GPU, and two accounts without a role. Users are named by their UIDs. */
final class QueueHost implements AutoCloseable {
    static final String ANNA = "64101";
    static final String BEN = "64102";

    final GpuHost host;

    private final Path folder;
    private final Path image;

    QueueHost(Path folder) throws IOException, InterruptedException {
        this(folder, 1);
    }

    QueueHost(Path folder, int gpus) throws IOException, InterruptedException {
        this(folder, gpus, AssembledImage.FOLDER);
    }

    QueueHost(Path folder, int gpus, Path build) throws IOException, InterruptedException {
        this.folder = folder;
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        image = AssembledImage.copyForEverybody(folder, build);
        host = new GpuHost(folder, gpus, build);
        for (String user : List.of("0", ANNA, BEN)) {
            Files.setAttribute(Files.createDirectories(folder.resolve(user)), "unix:uid", Integer.valueOf(user));
        }
    }

    /** The output of a script in the user's home directory, and its exit code. */
    String as(String user, String script) throws IOException, InterruptedException {
        Path home = folder.resolve(user);
        return Shell.run(host.in(List.of(
                "setpriv",
                "--reuid",
                user,
                "--regid",
                user,
                "--clear-groups",
                Files.exists(Path.of("/usr/bin/gnuenv")) ? "gnuenv" : "env",
                "--default-signal",
                "-i",
                "-C",
                home.toString(),
                "HOME=" + home,
                "PATH=" + image + "/bin:/usr/bin:/bin",
                "bash",
                "-c",
                script)));
    }

    String submit(String user, String arguments) throws IOException, InterruptedException {
        String output = as(user, "corelink run -d " + arguments);
        assertThat(output).matches("\\S+/[0-9]+\n0");
        return output.lines().findFirst().orElseThrow();
    }

    /** Starts a job that keeps the GPU. */
    String hold(String user) throws IOException, InterruptedException {
        String id = submit(user, "sleep 1000");
        eventually(() -> assertThat(as("0", "corelink jobs " + id)).contains("1 running"));
        return id;
    }

    String field(String id, String name) throws IOException, InterruptedException {
        return as("0", "corelink jobs --json " + id).replaceFirst("(?s).*\"" + name + "\":\"?([^\",}]*).*", "$1");
    }

    void killAllJobs() throws IOException, InterruptedException {
        as("0", "corelink kill --force --yes running or queued");
        eventually(() -> assertThat(as("0", "corelink jobs running or queued")).startsWith("No jobs"));
    }

    @Override
    public void close() {
        host.close();
    }
}
