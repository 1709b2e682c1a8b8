package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.corelink.feature.maintenance.CurrentUse;
import org.corelink.feature.maintenance.WakeOnLanSetting;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.IdleCheck;
import org.corelink.host.terminal.RestartCheck;
import org.corelink.host.terminal.Terminal;
import org.corelink.node.gpu.source.GpuOpeners;
import org.corelink.node.gpu.source.ProcessKindRule;
import org.corelink.node.label.RestartNotice;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.linux.Uptime;
import org.corelink.shared.JsonFields;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.TypedDuration;
import org.corelink.ui.table.StyledLine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code --may-restart}: checks whether this node may restart, and announces it to the others. */
final class MayRestartCommand extends HostCommand {
    /** Time between two attempts. */
    private static final Duration PAUSE = Duration.ofSeconds(20);

    /** Longer than an attempt, so that the place in the line for GPUs ends soon after this command was killed. */
    private static final Duration PLACE = Duration.ofMinutes(1);

    /** The console reads the announcement every 2 s. */
    private static final Duration PUBLICATION = Duration.ofSeconds(10);

    /** Time in which all nodes hear of an announcement, also if a datagram is lost. */
    private static final Duration SPREAD = Duration.ofSeconds(8);

    @Mixin
    private final ConsolePortOption port = new ConsolePortOption();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description = "Wait up to this long until the node may reboot, such as 12h.")
    private String wait = "0s";

    @Option(
            names = "--idle",
            paramLabel = "TIME",
            description = "Also require no GPU use, login session, job, or CPU or I/O load for this long, such as 2h.")
    private @Nullable String idle;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Override
    void check(Host host) {
        if (TypedDuration.parse(wait).isEmpty()) {
            throw invalid("\"" + wait + "\" isn't a duration. Use --wait 30m or --wait 12h");
        }
        if (idle != null && idleTime().isEmpty()) {
            throw invalid("\"" + idle + "\" isn't a duration. Use --idle 30m or --idle 2h");
        }
    }

    private Optional<Duration> idleTime() {
        return Optional.ofNullable(idle).flatMap(TypedDuration::parse).filter(Duration::isPositive);
    }

    @Override
    ExitCode run(CommandContext context) throws ConsoleException, IOException, StoreException, InterruptedException {
        Terminal terminal = context.terminal();
        Instant last = Instant.now().plus(TypedDuration.parse(wait).orElseThrow());
        ClusterAccess access = new ClusterAccess(context);
        ClusterSource source = access.open(port.number);
        try (var _ = source.client()) {
            Path data = access.dataDirectory(port.number);
            Path root = Path.of("/");
            CurrentUse host = new CurrentUse(root, context.runner());
            GpuOpeners openers = new GpuOpeners(ProcessTable.OF_HOST, processKinds(context.settings()));
            Optional<IdleCheck> check = idleTime()
                    .map(time -> new IdleCheck(
                            time,
                            host,
                            new WakeOnLanSetting(root, context.runner()),
                            isFlagForm ? Optional.of(warnOnce(terminal)) : Optional.empty()));
            return run(terminal, new Question(source, data, openers, host, check), last);
        }
    }

    private static List<ProcessKindRule> processKinds(Settings settings) throws SettingsException {
        try {
            return settings.of("process-kind").stream()
                    .flatMap(setting -> setting.values().stream())
                    .map(value -> ProcessKindRule.parse(value.text()))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new SettingsException("Invalid setting process-kind: " + e.getMessage());
        }
    }

    /** Timers that use the flag form were written when neither root nor ethtool was needed. */
    private static Consumer<String> warnOnce(Terminal terminal) {
        Set<String> printed = new HashSet<>();
        return text -> {
            if (printed.add(text)) {
                terminal.printError(text + ". Assuming that it is, because this node has been woken before.");
            }
        };
    }

    /**
     * What decides about a restart.
     *
     * @param data the data folder of the console
     * @param idle empty if only the present use counts
     */
    private record Question(
            ClusterSource source, Path data, GpuOpeners openers, CurrentUse host, Optional<IdleCheck> idle) {
        private Optional<String> use(RestartCheck check) throws ConsoleException, InterruptedException {
            Optional<String> use = check.use();
            if (use.isEmpty()) {
                use = check.hostUse(openers, host);
            }
            return use.isPresent() || idle.isEmpty() ? use : idle.get().use(source, Instant.now());
        }
    }

    private ExitCode run(Terminal terminal, Question question, Instant last)
            throws ConsoleException, IOException, InterruptedException {
        Path data = question.data;
        // The place is that of the start of this command, because Java needs some seconds on a busy node.
        Duration since = RunningProcess.find(ProcessHandle.current().pid())
                .map(RunningProcess::sinceBoot)
                .orElseGet(Uptime::now);
        String printed = "";
        boolean isDone = false;
        try {
            while (true) {
                boolean isWaiting = Instant.now().plus(PAUSE).isBefore(last);
                // Others may use the GPUs of a node that waits until it is idle.
                if (isWaiting && question.idle.isEmpty()) {
                    RestartNotice.queue(data, since, PLACE);
                }
                Optional<String> reason = reason(question, since);
                if (reason.isEmpty()) {
                    isDone = true;
                    RestartNotice.queue(data, since, RestartNotice.LENGTH);
                    terminal.print(
                            json
                                    ? toJson(reason)
                                    : "This node may reboot now. The other nodes will wait until it's back, for up to "
                                            + RestartNotice.LENGTH.toMinutes() + " minutes.");
                    return ExitCode.DONE;
                }
                if (!isWaiting) {
                    if (json) {
                        terminal.print(toJson(reason));
                    } else {
                        terminal.printError(
                                "This node can't reboot now because " + StyledLine.printable(reason.get()) + ".");
                    }
                    return ExitCode.FAILED;
                }
                if (!reason.get().equals(printed)) {
                    printed = reason.get();
                    terminal.printProgress("Waiting because " + StyledLine.printable(printed) + ".");
                }
                Thread.sleep(PAUSE);
            }
        } finally {
            if (!isDone) {
                RestartNotice.leaveQueue(data);
            }
        }
    }

    private static String toJson(Optional<String> reason) {
        return JsonFields.toText(
                fields -> fields.flag("mayRestart", reason.isEmpty()).text("reason", reason.orElse(null)));
    }

    /** Why the node may not restart; if it may, the restart is announced. */
    private static Optional<String> reason(Question question, Duration since)
            throws ConsoleException, IOException, InterruptedException {
        ClusterSource source = question.source;
        Path data = question.data;
        RestartCheck before = RestartCheck.of(source);
        Optional<String> reason = question.use(before).or(() -> before.otherRestart(Instant.now()));
        if (reason.isPresent()) {
            return reason;
        }
        RestartNotice.queue(data, since, PLACE);
        boolean isDone = false;
        try {
            awaitAnnouncement(source, RestartNotice.write(data, Instant.now()));
            Thread.sleep(SPREAD);
            RestartCheck after = RestartCheck.of(source);
            Optional<String> conflict = question.use(after).or(() -> after.otherRestart(Instant.now()));
            isDone = conflict.isEmpty();
            return conflict;
        } finally {
            if (!isDone) {
                RestartNotice.delete(data);
            }
        }
    }

    private static void awaitAnnouncement(ClusterSource source, String end)
            throws ConsoleException, InterruptedException {
        Instant last = Instant.now().plus(PUBLICATION);
        while (!RestartCheck.isAnnounced(source, end)) {
            if (Instant.now().isAfter(last)) {
                throw new ConsoleException(
                        ConsoleException.Cause.ERROR,
                        "CoreLink didn't announce the reboot. If it uses another data directory, name that with --data"
                                + " DIR.");
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
    }
}
