package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.corelink.gossip.Mode;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backup and restore, with the real tar. */
class BackupTest {
    private final RecordingTerminal terminal = new RecordingTerminal();
    private final RecordingStarter starter = new RecordingStarter();

    @TempDir
    private Path host;

    @TempDir
    private Path newHost;

    private Path backup;

    @BeforeEach
    void sealANode() throws Exception {
        backup = host.resolve("backup.tar.gz");
        assertThat(run(host, "--seal", "--gossip", "sealed")).isEqualTo(ExitCode.DONE);
        run(host, "--serve", "--port", "8443");
        Files.writeString(host.resolve(".corelink/data/alpha/roles"), "viewer: few\n");
        Files.createDirectories(host.resolve(".corelink/app/0.02.0"));
    }

    @Test
    void nodeIsTheSameOnANewHost() throws Exception {
        assertThat(run(host, "--backup", backup.toString())).isEqualTo(ExitCode.DONE);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
                .isEqualTo("rw-------");
        assertThat(run(newHost, "--restore", backup.toString())).isEqualTo(ExitCode.DONE);
        assertThat(run(newHost, "--serve", "--port", "8443")).isEqualTo(ExitCode.DONE);
        assertThat(starter.started).extracting(config -> config.mode()).containsOnly(Mode.SEALED);
        for (String file : new String[] {"ca/ca.key", "nodes/alpha/gossip-keys", "data/alpha/roles"}) {
            assertThat(newHost.resolve(".corelink").resolve(file))
                    .hasSameBinaryContentAs(host.resolve(".corelink").resolve(file));
        }
        assertThat(newHost.resolve(".corelink/app")).doesNotExist();
        assertThat(newHost).isDirectoryNotContaining("glob:**restore*");
    }

    @Test
    void folderOfAnotherUserIsTakenOver() throws Exception {
        Path service = newHost.resolve("lib/corelink");
        assertThat(run(newHost, "--restore", host.resolve(".corelink").toString(), "--data", service.toString()))
                .isEqualTo(ExitCode.DONE);
        assertThat(service.resolve("ca/ca.key")).hasSameBinaryContentAs(host.resolve(".corelink/ca/ca.key"));
    }

    @Test
    void nothingIsOverwrittenAndNothingHalfRestored() throws Exception {
        run(host, "--backup", backup.toString());
        byte[] saved = Files.readAllBytes(backup);
        assertThat(run(host, "--backup", backup.toString())).isEqualTo(ExitCode.FAILED);
        assertThat(backup).hasBinaryContent(saved);
        assertThat(run(host, "--restore", backup.toString())).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("already exists", "already contains a node's keys");
        Files.write(backup, Arrays.copyOf(saved, saved.length / 2));
        assertThat(run(newHost, "--restore", backup.toString())).isEqualTo(ExitCode.FAILED);
        assertThat(run(newHost, "--restore", "no-such-file")).isEqualTo(ExitCode.FAILED);
        Files.createDirectories(host.resolve("other/folder"));
        assertThat(run(newHost, "--restore", host.resolve("other").toString())).isEqualTo(ExitCode.FAILED);
        assertThat(newHost).isEmptyDirectory();
        assertThat(run(newHost, "--backup", newHost.resolve("b").toString())).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems())
                .contains("Can't restore", "isn't a CoreLink backup", "There's nothing to back up");
    }

    /** Also a part of it that a killed command has left is not in the way. */
    @Test
    void unfinishedBackupHasAnotherName() throws Exception {
        Path left = Files.writeString(host.resolve(".corelink-4194999.unfinished"), "half");
        List<Boolean> exists = new ArrayList<>();
        ProgramRunner runner = (program, lines) -> {
            if (program.program().equals("tar")) {
                exists.add(Files.exists(backup));
            }
            return ChildProcess.run(program, lines);
        };
        assertThat(run(host, runner, "--backup", backup.toString())).isEqualTo(ExitCode.DONE);
        assertThat(exists).containsExactly(false);
        assertThat(left).doesNotExist();
        assertThat(host).isDirectoryNotContaining("glob:**.unfinished");
    }

    /** As that of a service, which can be on a disk of its own. */
    @Test
    void existingFolderIsFilledFromWithin() throws Exception {
        run(host, "--backup", backup.toString());
        Path folder =
                Files.createDirectories(newHost.resolve("lib/corelink/app")).getParent();
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        List<String> targets = new ArrayList<>();
        ProgramRunner runner = (program, lines) -> {
            targets.add(program.argv().get(2));
            return ChildProcess.run(program, lines);
        };
        assertThat(run(newHost, runner, "--restore", backup.toString(), "--data", folder.toString()))
                .isEqualTo(ExitCode.DONE);
        assertThat(targets.getFirst()).startsWith(folder + "/.corelink-");
        assertThat(folder.resolve("ca/ca.key")).exists();
        assertThat(folder).isDirectoryNotContaining("glob:**.unfinished");
    }

    /** GNU tar then exits with 1. */
    @ParameterizedTest
    @ValueSource(strings = {"--backup", "--restore"})
    void filesThatGrowAreSaved(String command) throws Exception {
        Path log = host.resolve(".corelink/data/alpha/audit.log");
        byte[] noise = new byte[16 << 20];
        new Random(1).nextBytes(noise);
        Files.write(log, noise);
        AtomicBoolean isSaved = new AtomicBoolean();
        List<Integer> exitCodes = new ArrayList<>();
        int exitCode = 0;
        Thread console = Thread.ofPlatform().start(() -> {
            while (!isSaved.get()) {
                append(log);
            }
        });
        try {
            ProgramRunner runner = (program, lines) -> {
                ProgramResult result = ChildProcess.run(program, lines);
                exitCodes.add(((ProgramResult.Ended) result).exitCode());
                return result;
            };
            // On a busy host, the file may not grow while tar reads it.
            for (int attempt = 0; attempt < 20 && exitCode != 1; attempt++) {
                exitCodes.clear();
                Path other = Files.createDirectory(newHost.resolve("attempt-" + attempt));
                Path home = command.equals("--backup") ? host : other;
                Path file = command.equals("--backup") ? other.resolve("backup.tar.gz") : host.resolve(".corelink");
                assertThat(run(home, runner, command, file.toString())).isEqualTo(ExitCode.DONE);
                exitCode = exitCodes.getFirst();
            }
        } finally {
            isSaved.set(true);
            console.join();
        }
        assertThat(exitCode).isEqualTo(1);
    }

    private static void append(Path file) {
        try {
            Files.write(file, new byte[] {'\n'}, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ExitCode run(Path home, String... arguments) {
        return run(home, ChildProcess::run, arguments);
    }

    private ExitCode run(Path home, ProgramRunner runner, String... arguments) {
        return new CommandLineInterface(terminal, new FixedHost(home, true, Optional.of(home)), starter, runner)
                .run(arguments);
    }
}
