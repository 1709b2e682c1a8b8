package org.corelink.host.machine;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.host.machine.HostFacts.ProcessFacts;
import org.corelink.node.exec.ProgramResult;

/** Checks whether Docker is installed, new enough, and usable by this user. */
final class DockerFindings {
    private static final String SUBJECT = "Docker";
    private static final Pattern VERSION = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4}).*");

    private static final Pattern PODMAN_VERSION = Pattern.compile("[2-9]\\.\\d");

    /** The version of Ubuntu 20.04, and the first with {@code --gpus} and cgroup 2. */
    private static final int OLDEST_MAJOR = 20;

    private static final int OLDEST_MINOR = 10;

    private DockerFindings() {}

    static List<Finding> of(HostFacts facts) {
        HostFacts.DockerFacts docker = facts.docker();
        if (isPodman(docker)) {
            return List.of(Finding.fail(
                    SUBJECT,
                    "The docker command runs Podman, which 'corelink start' doesn't support.",
                    "Install docker.io, or run without a container: corelink serve"));
        }
        if (docker.isSnap()) {
            return List.of(Finding.fail(
                    SUBJECT,
                    "Docker is installed as a snap, whose confinement keeps CoreLink's container from starting.",
                    "Install the service with 'corelink setup', or replace the snap with the docker.io package."
                            + " Removing the snap deletes its containers and volumes."));
        }
        return List.of(docker.isAnswering() ? version(docker.version().text()) : failure(docker, facts.process()));
    }

    /** Podman doesn't name itself behind a link called docker, or behind Docker's client. But Docker went from version 1 to 17. */
    private static boolean isPodman(HostFacts.DockerFacts docker) {
        return docker.client().text().toLowerCase(Locale.ROOT).contains("podman")
                || PODMAN_VERSION.matcher(docker.version().text()).lookingAt();
    }

    /** Builds of distributions and of developers have versions such as {@code master} and {@code 0.0.0}; they are new enough. */
    private static Finding version(String text) {
        String version = text.lines().findFirst().orElse("");
        Matcher numbers = VERSION.matcher(version);
        return numbers.matches() && isOld(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)))
                ? Finding.fail(SUBJECT, "Docker " + version + " is older than 20.10.", "Upgrade Docker.")
                : Finding.ok(SUBJECT, (version.isEmpty() ? "Unknown version" : version) + ", running");
    }

    private static boolean isOld(int major, int minor) {
        return major > 0 && (major < OLDEST_MAJOR || (major == OLDEST_MAJOR && minor < OLDEST_MINOR));
    }

    private static Finding failure(HostFacts.DockerFacts docker, ProcessFacts process) {
        ProgramResult version = docker.version();
        if (version instanceof ProgramResult.NotInstalled) {
            return Finding.fail(SUBJECT, "Docker isn't installed.", "Install it: " + Finding.INSTALL + "docker.io")
                    .fixedBy(List.of(List.of(
                            "env", "NEEDRESTART_SUSPEND=1", "apt-get", "install", "-y", "--no-remove", "docker.io")));
        }
        if (version instanceof ProgramResult.TimedOut) {
            return Finding.fail(
                    SUBJECT,
                    version.failure() + ".",
                    "This node is busy, or the Docker daemon is hung. If it happens again, check its log: sudo"
                            + " journalctl -u docker");
        }
        return switch (docker.socket()) {
            case FORBIDDEN -> {
                String user = process.user().name();
                yield Finding.fail(
                                SUBJECT,
                                user + " doesn't have permission to use Docker.",
                                "Use sudo, or join the docker group, which is equivalent to root access. Run 'sudo"
                                        + " usermod -aG docker "
                                        + user + "', then log out and back in.")
                        .fixedBy(List.of(List.of("usermod", "-aG", "docker", user)));
            }
            case CLOSED ->
                Finding.fail(SUBJECT, "The Docker daemon isn't running.", "Start it: sudo systemctl start docker")
                        .fixedBy(List.of(List.of("systemctl", "start", "docker")));
            case OPEN ->
                Finding.fail(
                        SUBJECT,
                        "The Docker daemon isn't responding.",
                        "For details, run 'docker version' and 'sudo journalctl -u docker'.");
        };
    }
}
