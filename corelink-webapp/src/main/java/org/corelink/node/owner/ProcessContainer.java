package org.corelink.node.owner;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.linux.LinuxProcess;

/**
 * The container that a process runs in.
 *
 * @param id its first 12 digits, or the name of a {@link #isMachine machine}
 * @param program the command that knows it: {@code docker} or {@code podman}; empty for a machine
 */
public record ProcessContainer(String id, String program) {
    /** Docker, Podman, containerd and CRI-O name the control group of a container by its id of 64 digits. That of conmon is outside. */
    private static final String ENGINE = "(?<!libpod-conmon)(?:^|[/:-])([0-9a-f]{12})[0-9a-f]{52}(?:\\.scope)?(?:/|$)";

    /** LXC, LXD and Incus since version 3, and systemd-nspawn as a service and on the command line. */
    private static final String MACHINE = "[/:](?:lxc(?:\\.payload[./]|/)|systemd-nspawn@|machine-(?!qemu))"
            + "([^/\\n]+?)(?:\\.service|\\.scope)?(?:/|$)";

    private static final String PODMAN = "podman";

    /** Named here, because an admin's default connection can be to another host. */
    private static final String PODMAN_SOCKET = "unix:///run/podman/podman.sock";

    private static final Pattern GROUP = Pattern.compile(ENGINE, Pattern.MULTILINE);
    private static final Pattern OUTERMOST = Pattern.compile(MACHINE + "|" + ENGINE, Pattern.MULTILINE);

    /** The container of a process; empty if it runs in none, or in a machine. */
    public static Optional<ProcessContainer> of(LinuxProcess process) {

        String groups = process.cgroups().paths();
        return GROUP.matcher(groups)
                .results()
                .findFirst()
                .map(group -> new ProcessContainer(group.group(1), program(groups, group.group(1))));
    }

    /** The same, but the outermost container, which can be a machine. */
    public static Optional<ProcessContainer> outermost(LinuxProcess process) {
        String groups = process.cgroups().paths();
        return OUTERMOST
                .matcher(groups)
                .results()
                .findFirst()
                .map(group -> group.group(1) == null
                        ? new ProcessContainer(group.group(2), program(groups, group.group(2)))
                        : new ProcessContainer(group.group(1).replace("\\x2d", "-"), ""));
    }

    private static String program(String groups, String id) {
        return groups.matches("(?s).*libpod-(payload-)?" + id + ".*") ? PODMAN : "docker";
    }

    /** Runs a command of its engine. Podman has no daemon and can't open its database in the service's sandbox, so its socket is tried next. */
    public ProgramResult ask(ProgramRunner runner, String... arguments) throws InterruptedException {
        ProgramResult direct = runner.run(command(Stream.of(program), arguments));
        if (!isPodman() || direct.isSuccess() || !(direct instanceof ProgramResult.Ended)) {
            return direct;
        }
        ProgramResult remote = runner.run(command(Stream.of(program, "--url", PODMAN_SOCKET), arguments));
        return remote.isSuccess() || remote instanceof ProgramResult.TimedOut ? remote : direct;
    }

    private static Command command(Stream<String> start, String... arguments) {
        return Command.of(Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
    }

    boolean isPodman() {
        return program.equals(PODMAN);
    }

    /** Whether it is like a virtual machine, with an operating system and accounts of its own. */
    boolean isMachine() {
        return program.isEmpty();
    }
}
