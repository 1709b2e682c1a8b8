package org.corelink.node.slurm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RootProcesses;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.ForeignFile;
import org.corelink.shared.files.TimedReads;
import org.jspecify.annotations.Nullable;

/**
 * Where Slurm's commands and configuration are. Many sites install them under their own prefix, which the running slurmd reveals.
 *
 * @param root is {@code /} outside tests
 * @param searchPath for the commands, as in {@code PATH}
 * @param slurmConf null if it wasn't found
 * @param nodeName from slurmd's command line; null if it has none
 */
@Impure
record SlurmInstallation(
        Path root,
        String searchPath,
        @Nullable Path slurmConf,
        @Nullable String nodeName) {
    /** The second is the copy that a node without its own configuration gets from the controller. */
    private static final List<String> DIRECTORIES =
            List.of("/etc/slurm", "/run/slurm/conf", "/usr/local/etc", "/opt/slurm/etc", "/etc/slurm-llnl");

    private static final Pattern INCLUDE = Pattern.compile("(?im)^\\h*+include\\h++(\\S++)");

    /** The name of an included file can have it, as {@code %c}. */
    private static final Pattern CLUSTER = Pattern.compile("(?im)^\\h*+clustername\\h*+=\\h*+(\\S++)");

    private static final int MAX_INCLUDE_DEPTH = 4;

    /**
     * Finds the installation.
     *
     * @param environment of this process
     * @param slurmd null if it isn't running
     */
    static SlurmInstallation find(Path root, Map<String, String> environment, @Nullable LinuxProcess slurmd)
            throws IOException {
        List<String> commands = new ArrayList<>();
        List<String> files = new ArrayList<>();
        // A user can start a setuid program under any name and with any arguments, so the file itself must be slurmd.
        Path program = slurmd == null ? null : slurmd.executable().orElse(null);
        if (program != null && String.valueOf(program.getFileName()).matches("slurmd(?:-wlm)?")) {
            Path prefix = program.resolveSibling("..").normalize();
            commands.add(prefix.resolve("bin").toString());
            RootProcesses.option(slurmd, "-f").ifPresent(files::add);
            files.add(slurmd.environment().getOrDefault("SLURM_CONF", ""));
            files.add(prefix.resolve("etc/slurm.conf").toString());
        }
        commands.addAll(List.of(environment.getOrDefault("PATH", "/usr/bin"), "/opt/slurm/bin"));
        files.add(environment.getOrDefault("SLURM_CONF", ""));
        DIRECTORIES.forEach(directory -> files.add(directory + "/slurm.conf"));
        String node = slurmd == null ? null : RootProcesses.option(slurmd, "-N").orElse(null);
        return new SlurmInstallation(root, String.join(":", commands), firstExisting(root, files), node);
    }

    private static @Nullable Path firstExisting(Path root, List<String> files) throws IOException {
        for (String name : files) {
            if (name.startsWith("/")) {
                Path file = root.resolve(name.substring(1));
                if (TimedReads.call(file, () -> Files.exists(file))) {
                    return file;
                }
            }
        }
        return null;
    }

    /** How Slurm numbers the GPUs of a node. */
    GresConf gres(String node) throws IOException {
        if (slurmConf == null) {
            throw new IOException("slurm.conf wasn't found; set SLURM_CONF for CoreLink");
        }
        Path gres = slurmConf.resolveSibling("gres.conf");
        String slurm = text(slurmConf);
        Matcher cluster = CLUSTER.matcher(slurm);
        String name = cluster.find() ? cluster.group(1) : "";
        return GresConf.parse(
                withIncludes(text(gres), gres, name, MAX_INCLUDE_DEPTH),
                withIncludes(slurm, slurmConf, name, MAX_INCLUDE_DEPTH),
                node);
    }

    private static String text(Path file) throws IOException {
        Optional<String> text;
        try {
            text = ForeignFile.read(file);
        } catch (IOException e) {
            throw new IOException("can't read " + file + ": " + FileErrors.reason(e), e);
        }
        return text.orElseThrow(() -> new IOException(file + " is missing"));
    }

    private String withIncludes(String text, Path main, String cluster, int depth) throws IOException {
        Matcher include = INCLUDE.matcher(text);
        StringBuilder all = new StringBuilder();
        while (include.find()) {
            if (depth == 0) {
                throw new IOException(main + " nests Include more than " + MAX_INCLUDE_DEPTH + " levels deep");
            }
            String name = include.group(1).replace("%c", cluster);
            Path file = name.startsWith("/") ? root.resolve(name.substring(1)) : main.resolveSibling(name);
            StringBuilder included = new StringBuilder();
            for (Path each : name.contains("*") ? matching(file) : List.of(file)) {
                included.append(withIncludes(text(each), main, cluster, depth - 1));
            }
            include.appendReplacement(all, Matcher.quoteReplacement(included.toString()));
        }
        return include.appendTail(all).toString();
    }

    private static List<Path> matching(Path glob) throws IOException {
        return ForeignFile.list(glob.resolveSibling("."), String.valueOf(glob.getFileName()));
    }
}
