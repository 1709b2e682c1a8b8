package org.corelink.host.setup;

import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;

/** A Debian package of CoreLink, which needs version 2.{@code glibc} of glibc. */
public record PackageFile(Path path, String version, String architecture, int glibc) {
    /** Earlier servers can't report what setup checks. */
    static final String MIN_VERSION = "0.03.2~";

    private static final Pattern FIELDS =
            Pattern.compile("corelink (\\S++) (\\S++)(?: libc6 \\(>= 2\\.([0-9]{1,3})\\))?.*+");

    public static PackageFile read(Path path, ProgramRunner runner) throws SetupException, InterruptedException {
        ProgramResult result = runner.run(Command.of(
                "dpkg-deb",
                "--showformat=${Package} ${Version} ${Architecture} ${Pre-Depends}",
                "--show",
                path.toAbsolutePath().toString()));
        Matcher fields = FIELDS.matcher(result.text());
        if (!fields.matches()) {
            throw new SetupException("Can't read " + path
                    + " as a Debian package of CoreLink. To build one, run ./corelink package in a clone.\n    "
                    + (result instanceof ProgramResult.Ended ended
                            ? (ended.output() + ended.errors()).strip()
                            : result.failure()));
        }
        if (!runner.run(Command.of("dpkg", "--compare-versions", fields.group(1), "ge", MIN_VERSION))
                .isSuccess()) {
            throw new SetupException(path + " has version " + fields.group(1) + ". Use a package of 0.03.2 or later.");
        }
        return new PackageFile(
                path,
                fields.group(1),
                fields.group(2),
                Integer.parseInt(Objects.requireNonNullElse(fields.group(3), "0")));
    }

    /** Whether the file has the version that is installed on this machine. */
    public static boolean isInstalled(Path path, ProgramRunner runner) throws InterruptedException {
        ProgramResult file = runner.run(Command.of("dpkg-deb", "--show", path.toString()));
        return file.isSuccess()
                && file.text()
                        .equals(runner.run(Command.of("dpkg-query", "--show", "corelink"))
                                .text());
    }
}
