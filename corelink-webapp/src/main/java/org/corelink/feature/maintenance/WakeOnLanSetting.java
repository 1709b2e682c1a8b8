package org.corelink.feature.maintenance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.machine.HardwareAddresses;
import org.corelink.shared.Impure;

/**
 * Checks that a network card would wake this host now. The setting is easily lost at a reboot or a driver update. The kernel only shows it
 * with {@code CAP_NET_ADMIN}, which the service doesn't have, so the command asks ethtool.
 *
 * @param root {@code /} outside tests
 */
@Impure
public record WakeOnLanSetting(Path root, ProgramRunner programs) {
    private static final Pattern WAKE_ON = Pattern.compile("(?m)^\\h*+Wake-on: ([a-z]++)$");

    /** ethtool's letter for the packet that {@link WakePacket} sends. */
    private static final String MAGIC_PACKET = "g";

    /** A setting that is wrong, or only unreadable. */
    public record WakeRisk(String text, boolean isUnreadable) {}

    /**
     * Why the host might stay off; empty if a card behind these interfaces has Wake-on-LAN enabled.
     *
     * @param interfaces those that the cluster uses
     */
    public Optional<WakeRisk> problem(List<String> interfaces) throws InterruptedException {
        List<WakeRisk> problems = new ArrayList<>();
        for (String card : HardwareAddresses.under(root).cardNames(interfaces)) {
            Optional<WakeRisk> problem = problem(card, ethtool(card));
            if (problem.isEmpty()) {
                return problem;
            }
            problems.add(problem.get());
        }
        return problems.stream()
                .min(Comparator.comparing(WakeRisk::isUnreadable))
                .or(() -> Optional.of(new WakeRisk(
                        "the cluster doesn't use any of its physical network interfaces, so Wake-on-LAN can't"
                                + " reach it",
                        false)));
    }

    /** The PATH of cron has no {@code /usr/sbin}. */
    private ProgramResult ethtool(String card) throws InterruptedException {
        ProgramResult result = programs.run(Command.of("ethtool", card));
        return result instanceof ProgramResult.NotInstalled && Files.exists(root.resolve("usr/sbin/ethtool"))
                ? programs.run(Command.of("/usr/sbin/ethtool", card))
                : result;
    }

    private static Optional<WakeRisk> problem(String card, ProgramResult ethtool) {
        Matcher setting = WAKE_ON.matcher(ethtool.text());
        if (setting.find()) {
            return setting.group(1).contains(MAGIC_PACKET)
                    ? Optional.empty()
                    : Optional.of(new WakeRisk(
                            "Wake-on-LAN is off on " + card + " (to turn it on: ethtool -s " + card + " wol g)",
                            false));
        }
        String unknown = "CoreLink can't tell whether Wake-on-LAN is enabled on " + card;
        if (ethtool instanceof ProgramResult.Ended ended && ended.errors().contains("Operation not permitted")) {
            return Optional.of(new WakeRisk(unknown + " (run this command as root)", true));
        }
        return Optional.of(new WakeRisk(
                ethtool.isSuccess() ? card + " doesn't support Wake-on-LAN" : unknown + " (" + ethtool.failure() + ")",
                !ethtool.isSuccess()));
    }
}
