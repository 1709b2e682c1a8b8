package org.corelink.cluster.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.machine.HostTrait;
import org.corelink.shared.text.CommandStyle;

/**
 * Adapts the next step to the host that gets it: to its distribution, to what is installed there, and to how CoreLink runs. Nodes of former
 * releases publish no traits and get the usual commands.
 */
final class HostSteps {

    /** The end of the former boot in a file, above the first message of the next one. */
    private static final String FORMER_FILE = "sudo grep -a -B 200 'Linux version' /var/log/%s | tail -n 201";

    private static final String FORMER_JOURNAL = "sudo journalctl -b -1 -e";

    /** Stands in for the log of a host that keeps none. */
    static final String KEEP_LOGS =
            "sudo mkdir -p /var/log/journal && sudo systemd-tmpfiles --create --prefix /var/log/journal"
                    + " && sudo journalctl --flush";

    /** The first one that a host has sets its clock. When it starts, it also corrects a large error at once. */
    private static final List<HostTrait> TIME_SERVICES = List.of(
            HostTrait.CHRONY, HostTrait.CHRONYD, HostTrait.NTPSEC, HostTrait.NTPD, HostTrait.NTP, HostTrait.TIMESYNCD);

    private static final Map<HostTrait, String> INSTALL = Map.of(
            HostTrait.APT, "sudo env NEEDRESTART_SUSPEND=1 apt-get install -y ",
            HostTrait.DNF, "sudo dnf install -y ",
            HostTrait.ZYPPER, "sudo zypper install -y ");

    private HostSteps() {}

    static NextStep of(NextStep usual, GpuVendor vendor, Set<HostTrait> host) {
        if (usual.command().equals(NextStep.FORMER_LOG)) {
            return formerLog(usual, host);
        }
        if (usual.command().equals(NextStep.SERVER_LOG)) {
            return new NextStep(usual.name(), serverLog(host));
        }
        if (usual.command().equals(NextStep.RESET) && !canReset(vendor, host)) {
            return of(ProblemKind.RESTART_ADVISED.step(), vendor, host);
        }
        String command = usual.command().equals(NextStep.CLOCK) ? clock(host) : vendor.command(usual.command());
        boolean lacksFuser = command.startsWith("sudo fuser ") && !host.contains(HostTrait.FUSER);
        String install =
                lacksFuser ? install("psmisc", host).map(line -> line + " && ").orElse("") : "";
        return new NextStep(usual.name(), install + ofConsole(command, host));
    }

    private static NextStep formerLog(NextStep usual, Set<HostTrait> host) {
        if (isUnknown(host) || host.contains(HostTrait.CONTAINER)) {
            return new NextStep(
                    usual.name(), FORMER_JOURNAL + " || " + FORMER_FILE.formatted(HostTrait.MESSAGES.file()));
        }
        if (host.contains(HostTrait.JOURNAL)) {
            return new NextStep(usual.name(), FORMER_JOURNAL);
        }
        for (HostTrait file : List.of(HostTrait.MESSAGES, HostTrait.SYSLOG)) {
            if (host.contains(file)) {
                return new NextStep(usual.name(), FORMER_FILE.formatted(file.file()));
            }
        }
        return new NextStep(usual.name(), KEEP_LOGS);
    }

    /** Empty if CoreLink runs in a terminal, which has its log. */
    private static String serverLog(Set<HostTrait> host) {
        if (host.contains(HostTrait.CONTAINER)) {
            return "sudo docker logs --tail 200 corelink";
        }
        return isUnknown(host) || host.contains(HostTrait.SERVICE) ? "sudo journalctl -u corelink -e" : "";
    }

    /** Nobody can reset a GPU that shows a desktop. For AMD, the program is in no distribution. */
    private static boolean canReset(GpuVendor vendor, Set<HostTrait> host) {
        boolean isKnown = !isUnknown(host) && !host.contains(HostTrait.CONTAINER);
        return !host.contains(HostTrait.DESKTOP)
                && (!isKnown || vendor != GpuVendor.AMD || host.contains(HostTrait.AMD_SMI));
    }

    private static String clock(Set<HostTrait> host) {
        Optional<String> restart = TIME_SERVICES.stream()
                .filter(host::contains)
                .findFirst()
                .map(service -> service.file().replace(".service", ""))
                .map(unit -> "sudo systemctl enable " + unit + " && sudo systemctl restart " + unit);
        return restart.or(() -> install("chrony", host)
                        // Debian starts what it installs.
                        .map(line ->
                                line + (host.contains(HostTrait.APT) ? "" : " && sudo systemctl enable --now chronyd")))
                .orElse("sudo timedatectl set-ntp true");
    }

    private static Optional<String> install(String name, Set<HostTrait> host) {
        return host.stream()
                .sorted()
                .filter(INSTALL::containsKey)
                .findFirst()
                .map(manager -> INSTALL.get(manager) + name);
    }

    /** Commands of CoreLink need the account of the console. It must end before a GPU of NVIDIA is reset, and so must DCGM. */
    private static String ofConsole(String command, Set<HostTrait> host) {
        List<String> services = new ArrayList<>();
        if (host.contains(HostTrait.CONTAINER)) {
            services.add("docker %s corelink");
        } else if (isUnknown(host) || host.contains(HostTrait.SERVICE)) {
            services.add("systemctl %s corelink");
        }
        if (host.contains(HostTrait.DCGM)) {
            services.add("systemctl %s nvidia-dcgm");
        }
        return withProgram(host.contains(HostTrait.VERBS) ? command : withOption(command), host)
                .replace("{stop}", joined(services, "sudo %s; ", "stop"))
                .replace("{start}", joined(services.reversed(), "; sudo %s", "start"));
    }

    /** The form of a command that all releases take. */
    private static String withOption(String command) {
        return command.replaceFirst("^((?:sudo )?corelink )", "$1--");
    }

    /** Whether nothing is known about the system, as for a container of another kind. */
    private static boolean isUnknown(Set<HostTrait> host) {
        return host.stream().allMatch(HostTrait.VERBS::equals);
    }

    private static String withProgram(String command, Set<HostTrait> host) {
        if (!host.contains(HostTrait.IMAGE)) {
            String program = (host.contains(HostTrait.CLONE) ? CommandStyle.CLONE : CommandStyle.PLAIN).program();
            return command.replace("sudo corelink", (host.contains(HostTrait.USER) ? "" : "sudo ") + program);
        }
        // The host of the image has no corelink command. A command that names the node runs on another one.
        return command.contains("{node}")
                ? command
                : CommandStyle.container("sudo docker").apply(command);
    }

    private static String joined(List<String> services, String form, String verb) {
        return services.stream()
                .map(service -> form.formatted(service.formatted(verb)))
                .collect(Collectors.joining());
    }
}
