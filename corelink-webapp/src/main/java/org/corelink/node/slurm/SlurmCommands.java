package org.corelink.node.slurm;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.slurm.ScontrolOutput.NodeUsage;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;

/** Runs Slurm's commands. {@code scontrol show} downloads the records of all nodes, so polling uses {@code sinfo} and {@code squeue}.
 * Each method throws an IOException with the cause if it gets no usable response. */
@Impure
record SlurmCommands(SlurmInstallation slurm, ProgramRunner runner) implements SlurmCluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final Pattern JOB_ID = Pattern.compile("[0-9]{1,10}");
    private static final Pattern NODE_NAME = Pattern.compile("\\w[\\w.-]{0,254}");
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int NOT_FOUND = 127;
    private static final int MAX_ERROR_LENGTH = 200;

    /** Slurm's name of this node, which can differ from the hostname. Doesn't contact the controller. */
    String nodeName() throws IOException, InterruptedException {
        String name = slurm.nodeName();
        if (name == null) {
            name = output("scontrol", "show", "aliases").split("\\s", 2)[0];
        }
        if (name.isEmpty()) {
            // A dynamic node isn't in slurm.conf.
            name = HostCounters.under(slurm.root()).hostname().split("[.\\s]", 2)[0];
        }
        if (!NODE_NAME.matcher(name).matches()) {
            throw new IOException("this node's Slurm name is unknown");
        }
        return name;
    }

    NodeUsage usage(String node) throws IOException, InterruptedException {
        Optional<String> used = lines(
                        "sinfo",
                        "--all",
                        "--noheader",
                        "--Node",
                        "--nodes=" + node,
                        "--Format=GresUsed:4096,StateLong:40,Reason:200")
                .findFirst();
        // sinfo prints nothing for an unknown node, or if PrivateData hides its partitions.
        return used.isPresent()
                ? ScontrolOutput.nodeLine(used.get())
                : ScontrolOutput.node(output("scontrol", "--all", "--details", "show", "node", node));
    }

    /** A text that changes whenever the job's {@link #job details} do; empty if squeue doesn't list the job. */
    Optional<String> status(String id) throws IOException, InterruptedException {
        return JOB_ID.matcher(id).matches()
                ? lines("squeue", "--all", "--noheader", "--states=all", "--format=%A %i %T %S %e %N", "--jobs=" + id)
                        .filter(line -> line.startsWith(id + " "))
                        .findFirst()
                : Optional.empty();
    }

    /** The state and result of a job with an ID as users know it; empty if Slurm has forgotten it. */
    Optional<SlurmStatus> describe(String id) throws IOException, InterruptedException {
        return id.matches("[0-9]{1,10}(?:[_+][0-9]{1,10})?")
                ? lines(
                                "squeue",
                                "--all",
                                "--noheader",
                                "--states=all",
                                "--Format=" + SlurmStatus.FORMAT,
                                "--jobs=" + id.split("\\+", 2)[0])
                        .flatMap(line -> SlurmStatus.parse(line, id).stream())
                        .findFirst()
                : Optional.empty();
    }

    /** The names of the jobs on this node, as users know them. A holder would keep a node from the reboot that it waits for. */
    List<String> jobNames() throws IOException, InterruptedException {
        return output("squeue", "--all", "--noheader", "--nodelist=localhost", "--format=%i %j")
                .lines()
                .filter(line -> line.matches("[0-9].*+") && !line.endsWith(" " + SlurmRow.HOLDER))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @Override
    public List<SlurmRow> jobs() throws IOException, InterruptedException {
        String separator = separator();
        String format = SlurmRow.SQUEUE_FIELDS.stream()
                .map(field -> field + ":" + separator)
                .collect(Collectors.joining(","));
        return SlurmRow.parse(
                output("squeue", "--all", "--noheader", "--array", "--states=all", "--sort=-p,i", "--Format=" + format),
                separator,
                SlurmRow.SQUEUE_FIELDS);
    }

    private static String separator() {
        return "@" + Long.toHexString(RANDOM.nextLong()) + "@";
    }

    @Override
    public boolean hidesJobs() throws IOException, InterruptedException {
        return output("scontrol", "show", "config")
                .lines()
                .anyMatch(line -> line.startsWith("PrivateData ") && line.contains("jobs"));
    }

    @Override
    public Optional<SlurmRow> accounted(String id) throws IOException, InterruptedException {
        String separator = separator();
        ProgramResult result = run(
                "sacct",
                "--allusers",
                "--allocations",
                "--noheader",
                "--parsable",
                "--delimiter=" + separator,
                "--jobs=" + id,
                "--format=" + String.join(",", SlurmRow.SACCT_FIELDS));
        if (result instanceof ProgramResult.Ended ended && ended.errors().contains("storage is disabled")) {
            return Optional.empty();
        }
        return SlurmRow.parse(output("sacct", result), separator, SlurmRow.SACCT_FIELDS).stream()
                .filter(row -> row.id().equals(id) && row.status().isOver())
                .reduce((_, later) -> later);
    }

    @Override
    public List<String> nodeNames() throws IOException, InterruptedException {
        return output("sinfo", "--all", "--noheader", "--Node", "--format=%N")
                .lines()
                .map(String::strip)
                .distinct()
                .toList();
    }

    /** No lines if the command exits with an error, which scontrol then explains. */
    private Stream<String> lines(String... command) throws IOException, InterruptedException {
        ProgramResult result = run(command);
        return result instanceof ProgramResult.Ended && !result.isSuccess()
                ? Stream.empty()
                : output(command[0], result).lines().map(String::strip).filter(line -> !line.isEmpty());
    }

    /** A job's allocation on a node; empty if it isn't running, or if PrivateData hides it from this user. */
    Optional<SlurmJob> job(String id, String node) throws IOException, InterruptedException {
        if (!JOB_ID.matcher(id).matches()) {
            return Optional.empty();
        }
        ProgramResult result = run("scontrol", "--all", "--details", "show", "job", id);
        if (result instanceof ProgramResult.Ended ended
                && ended.exitCode() != 0
                && (ended.errors().contains("Invalid job id") || ended.output().contains("not found"))) {
            return Optional.empty();
        }
        return ScontrolOutput.job(output("scontrol", result), id, node);
    }

    /** The IDs of the jobs on a node. The controller sends its whole queue for this, so use it sparingly. */
    List<String> jobIds(String node) throws IOException, InterruptedException {
        return output("squeue", "--all", "--noheader", "--format=%A", "--states=R,S,ST,CF", "--nodelist=" + node)
                .lines()
                .map(String::strip)
                .toList();
    }

    private String output(String... command) throws IOException, InterruptedException {
        return output(command[0], run(command));
    }

    private static String output(String program, ProgramResult result) throws IOException {
        if (result.isSuccess()) {
            return result.text();
        }
        throw new IOException(
                switch (result) {
                    case ProgramResult.Ended ended
                    when ended.exitCode() == NOT_FOUND && ended.errors().startsWith("env:") ->
                        program + " isn't installed";
                    case ProgramResult.Ended ended ->
                        program + " exited with code " + ended.exitCode() + ": "
                                + lastLine(ended.output() + ended.errors());
                    case ProgramResult.TimedOut _ -> program + " timed out after " + TIMEOUT.toSeconds() + " s";
                    default -> result.failure();
                });
    }

    private static String lastLine(String text) {
        String stripped = text.strip();
        return PrintableText.clean(stripped.substring(stripped.lastIndexOf('\n') + 1), MAX_ERROR_LENGTH);
    }

    /** The environment is cleared, because variables such as SQUEUE_USERS would filter the output. */
    private ProgramResult run(String... command) throws InterruptedException {
        List<String> argv = new ArrayList<>(List.of("env", "-i", "PATH=" + slurm.searchPath(), "SLURM_TIME_FORMAT=%s"));
        if (slurm.slurmConf() != null) {
            argv.add("SLURM_CONF=" + slurm.slurmConf());
        }
        argv.addAll(List.of(command));
        return runner.run(new Command(argv, TIMEOUT));
    }
}
