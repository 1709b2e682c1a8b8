package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramRunner;

/**
 * Names for files and folders that get their final name when they are complete. The name has the process id of its command, so that
 * the next command in the same folder deletes the files of a killed command.
 */
final class Unfinished {
    private static final Pattern NAME = Pattern.compile("\\.corelink-(\\d{1,10})\\.unfinished");
    private static final Duration TIME = Duration.ofMinutes(10);

    private Unfinished() {}

    /** A name in {@code folder} that does not exist. */
    static Path in(Path folder, ProgramRunner runner) throws IOException, InterruptedException {
        List<Path> left;
        try (Stream<Path> files = Files.list(folder)) {
            left = files.filter(file -> isLeft(file.getFileName().toString())).toList();
        }
        for (Path file : left) {
            delete(file, runner);
        }
        return folder.resolve(".corelink-" + ProcessHandle.current().pid() + ".unfinished");
    }

    private static boolean isLeft(String name) {
        Matcher number = NAME.matcher(name);
        if (!number.matches()) {
            return false;
        }
        long pid = Long.parseLong(number.group(1));
        return pid == ProcessHandle.current().pid() || ProcessHandle.of(pid).isEmpty();
    }

    /** Deletes a file, or a folder with its content. */
    static void delete(Path file, ProgramRunner runner) throws InterruptedException {
        var _ = runner.run(new Command(List.of("rm", "-rf", file.toString()), TIME));
    }
}
