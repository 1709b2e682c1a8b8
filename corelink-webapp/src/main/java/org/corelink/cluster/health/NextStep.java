package org.corelink.cluster.health;

import java.util.List;
import java.util.stream.Collectors;
import org.corelink.node.Detail;
import org.corelink.shared.text.ShellWord;

/**
 * What to do about a problem. In the command, {@code {node}}, {@code {gpu}} and {@code {disk}} are replaced; {@code {gpus}} are numbers
 * with spaces.
 *
 * @param name identifies it, and its sentences in {@code problems.properties}
 * @param command for a shell on the node, or a placeholder for one that differs between GPU vendors or hosts; empty for none
 */
public record NextStep(String name, String command) {
    /** Reboots a node once its jobs have finished. */
    static final String RESTART = "sudo corelink may-restart --wait 12h && sudo systemctl reboot";

    /** Shows the end of the log before the last boot. {@link HostSteps} knows where it is. */
    static final String FORMER_LOG = "{former-log}";

    /** Lets the time service of the host set the clock. */
    static final String CLOCK = "{clock}";

    /** Shows CoreLink's own log. */
    static final String SERVER_LOG = "{server-log}";

    /** Resets GPUs. */
    static final String RESET = "{reset}";

    /** Prints what a vendor asks before it replaces a card. */
    static final String REPORT = "sudo corelink gpu-report";

    /** For a card that has failed in more than one node. */
    public static final NextStep RMA_REPEATED = new NextStep("rma-repeated", REPORT);

    static final NextStep RESTART_SLURMD = new NextStep("restart-slurmd", "sudo systemctl restart slurmd");
    static final NextStep REVIEW_CRASH = new NextStep("review-crash", FORMER_LOG);
    static final NextStep REVIEW_POWER = new NextStep("review-power", FORMER_LOG);
    static final NextStep REVIEW_REBOOT = new NextStep("review-reboot", FORMER_LOG);
    static final NextStep REVIEW_SERVER = new NextStep("review-server", SERVER_LOG);
    static final NextStep REVIEW_OUTAGE = new NextStep("review-outage", FORMER_LOG);

    /** The card is broken, or needs a restart of the node, or a reset. */
    private static final List<String> URGENT = List.of(REPORT, RESTART, RESET);

    /** The step after an outage, for a node that is online again or still offline. */
    static NextStep after(Detail detail, boolean isOnline) {
        return switch (detail instanceof Detail.Outage outage ? OutageCause.of(outage) : OutageCause.UNKNOWN) {
            case CRASH -> REVIEW_CRASH;
            case POWER -> REVIEW_POWER;
            case NETWORK -> new NextStep("review-network", "sudo dmesg -T | tail -n 200");
            case STOPPED -> REVIEW_SERVER;
            case SHUTDOWN -> new NextStep("review-shutdown", FORMER_LOG);
            case UNKNOWN, PLANNED, REBOOT -> isOnline ? REVIEW_REBOOT : REVIEW_OUTAGE;
        };
    }

    /** Of the same problem of several GPUs, the step with the lowest number is the one of the worst. */
    public int rank() {
        int place = URGENT.indexOf(command);
        return place >= 0 ? place : URGENT.size() + (command.isEmpty() ? 1 : 0);
    }

    String command(String node, List<Integer> gpus, String disk) {
        // No command has both of the names, so neither is searched for placeholders.
        String filled = command.replace("{gpu}", joined(gpus, ",")).replace("{gpus}", joined(gpus, " "));
        return filled.contains("{disk}")
                ? filled.replace("{disk}", ShellWord.of(disk))
                : filled.replace("{node}", ShellWord.of(node));
    }

    private static String joined(List<Integer> gpus, String separator) {
        return gpus.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }
}
