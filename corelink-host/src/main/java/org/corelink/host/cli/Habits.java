package org.corelink.host.cli;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.job.reservation.ReservationSyntax;

/** Names CoreLink's way for what people type from Slurm, Docker and pueue. What means the same just works: see {@code bin/corelink} and {@code lib/run}. */
final class Habits {
    private static final Pattern JOB_ID = Pattern.compile("(?:[\\w.-]++/)?[0-9]++");

    private static final String FIRST = "To put a job ahead of your other ones, use 'corelink edit ID --first'.";

    private static final String RETIRE = "To take a retired node off the list, use 'corelink remove NODE'.";

    private Habits() {}

    /** An operand that isn't a job's ID never leads to {@code kill}. */
    static Optional<String> ofCommand(String word, List<String> operands) {
        boolean isForNode = word.matches("rm|del|delete")
                && operands.stream()
                        .anyMatch(operand -> !operand.startsWith("-")
                                && !JOB_ID.matcher(operand).matches());
        return isForNode ? Optional.of(RETIRE) : ofCommand(word);
    }

    static Optional<String> ofCommand(String word) {
        return Optional.ofNullable(
                switch (word) {
                    case "ls", "list", "node", "gpus", "gpu", "hosts", "free", "sinfo", "smi", "gpustat", "search" ->
                        "To list nodes and GPUs, run 'corelink nodes'.";
                    case "ps", "job", "who", "users", "processes" -> "To see who's running what, run 'corelink jobs'.";
                    case "queue", "squeue" ->
                        "To queue for GPUs, use 'corelink run'. To see the queue, run 'corelink jobs'.";
                    case "watch" ->
                        "For a live view, run 'corelink top'. To follow a job's output, use 'corelink logs -f ID'.";
                    case "switch", "promote", "prioritize" -> FIRST;
                    case "parallel" ->
                        "Each GPU takes one job. To put several on one, use 'corelink run -d --share 4'.";
                    case "stats", "monitor", "htop", "nvtop", "nvitop" -> "For a live view, run 'corelink top'.";
                    case "exec", "enqueue", "submit", "srun", "sbatch" ->
                        "To run a command on free GPUs, use 'corelink run'. With -d, it's queued in the background.";
                    case "alloc", "salloc", "book", "lock" -> "To reserve GPUs, use 'corelink reserve'.";
                    case "unreserve", "unlock" -> "To release a reservation, use 'corelink release'.";
                    case "scancel", "qdel", "bkill" -> "To kill or cancel a job, use 'corelink kill'.";
                    case "rm", "del", "delete" -> RETIRE + " To kill or cancel a job, use 'corelink kill'.";
                    case "retire", "forget", "leave", "decommission" -> RETIRE;
                    case "uninstall", "purge" -> "To uninstall CoreLink, follow Install > Uninstall in the manual.";
                    case "log", "tail", "follow", "attach", "sattach" -> "To read a job's output, use 'corelink logs'.";
                    case "info", "alerts", "health" -> "For an overview with active alerts, run 'corelink status'.";
                    case "up", "daemon", "server" ->
                        "'corelink serve' runs CoreLink in the foreground, and 'corelink start' runs it in Docker.";
                    case "down" -> "To stop the Docker container, run 'corelink stop'.";
                    case "signin", "sign-in", "auth", "web", "ui", "open", "dashboard" ->
                        "For a link to the web UI, run 'corelink login'.";
                    case "doctor", "diagnose" -> "To check this node, run 'corelink check'.";
                    case "settings" -> "To see the current settings, run 'corelink config'.";
                    case "add" ->
                        "To queue a job, use 'corelink run -d'. To add a node, use 'corelink setup' or 'corelink"
                                + " invite'.";
                    case "install", "init", "deploy", "upgrade", "update" ->
                        "To install or upgrade nodes, use 'corelink setup'.";
                    case "show", "inspect", "describe", "scontrol", "sstat" ->
                        "For a job's details, run 'corelink jobs' with its ID.";
                    case "history", "sacct" -> "To list finished jobs too, run 'corelink jobs --all'.";
                    case "retry", "requeue", "resubmit" -> "To submit a job again, use 'corelink rerun'.";
                    case "pause", "hold", "stash", "resume", "suspend" -> ReservationSyntax.NO_PAUSE;
                    case "clean", "prune", "reset" ->
                        "Finished jobs leave the list by themselves. To see yours, run 'corelink jobs mine'.";
                    case "user", "admin", "grant", "sacctmgr" -> "To see or assign roles, use 'corelink role'.";
                    case "decrypt", "unseal" -> "To turn off encryption, run 'corelink encrypt --gossip unencrypted'.";
                    case "reboot" -> "To check whether it's safe to reboot, run 'corelink may-restart'.";
                    case "v" -> "Did you mean 'corelink version'?";
                    default -> null;
                });
    }

    /** For an argument that a command doesn't take. */
    static Optional<String> ofArgument(Subcommand command, String word) {
        if (JOB_ID.matcher(word).matches()) {
            return Optional.ofNullable(
                    switch (command) {
                        case STOP -> "To stop that job, run: corelink kill " + word;
                        case START, RESTART ->
                            "Queued jobs start by themselves. To submit that job again, run: corelink rerun " + word;
                        case STATUS, CHECK -> "To see that job, run: corelink jobs " + word;
                        case TOP -> "To put that job ahead of your other ones, run: corelink edit " + word + " --first";
                        case LOGS_FOLLOW -> "To follow that job's log, run: corelink logs -f " + word;
                        default -> null;
                    });
        }
        String option = word.split("=", 2)[0];
        if (option.equals("--max-running") && (command == Subcommand.EDIT || command == Subcommand.RERUN)) {
            return Optional.of(
                    "A sweep keeps its limit. For another one, kill its queued jobs, and submit them with 'corelink"
                            + " run'.");
        }
        return switch (command) {
            case LOGS ->
                Optional.of("For the last lines, use --tail N.").filter(_ -> option.matches("-l|--lines|-[0-9]++"));
            case NODES -> Optional.of("For a row per node, use --by node.").filter(_ -> option.equals("-N"));
            case RUN -> ofRunOption(option);
            case JOBS, KILL, WAIT, RERUN -> ofSearchOption(option);
            default -> Optional.empty();
        };
    }

    private static Optional<String> ofRunOption(String option) {
        return Optional.ofNullable(
                switch (option) {
                    case "-t", "--timeout", "--time-limit" ->
                        "For a time limit, use --time, as in: corelink run --time 2h -- python train.py";
                    case "-e", "--env", "--error" ->
                        "To set a variable, put NAME=value in front of the command. Errors go to the same log as the"
                                + " output.";
                    case "-p", "--partition", "-C", "--constraint", "-g", "--group" ->
                        "To choose GPUs, use a search such as --search a100, or --node.";
                    case "-c", "--cpus", "--cpus-per-task", "--mem", "--mem-per-gpu", "-m", "--memory" ->
                        "CoreLink only assigns GPUs, so leave it out.";
                    case "-N", "--nodes", "--ntasks", "--gpus-per-node" ->
                        "A job runs once, on one node. Use -n for its number of GPUs.";
                    case "-i", "-it", "--pty", "--rm", "--wrap" ->
                        "Leave it out. The command follows the options, and has your terminal unless you add -d.";
                    case "-D", "--chdir", "--workdir", "--working-directory" ->
                        "The job runs in your current directory, so use cd first.";
                    case "-a", "--array" -> "For several jobs, use -d --param i=1..8, and write {i} in the command.";
                    case "--max-concurrent", "--max-parallel", "--parallel", "--max-jobs" ->
                        "To limit how many jobs of a --param sweep run at a time, use --max-running N.";
                    case "--gpu" -> "Use -n for the number of GPUs, or --search gpu=1 for a specific one.";
                    case "--after", "--dependency" -> "To start after another job, use 'corelink wait' first.";
                    case "--nice", "--priority" ->
                        "Jobs have no priorities. To go ahead of your own queued jobs, use --first.";
                    case "--shared" -> "To put several jobs on one GPU, use -d --share 4.";
                    case "-l", "--label" -> "To name the job, use --name.";
                    default -> null;
                });
    }

    private static Optional<String> ofSearchOption(String option) {
        return Optional.ofNullable(
                switch (option) {
                    case "--me", "--user", "-a", "--all" -> "To choose a user's jobs, write mine or user:NAME.";
                    case "-t", "--state", "--states", "--filter", "--all-failed" ->
                        "To choose jobs by state, write a word such as running, queued or failed.";
                    case "--failed", "--queued", "--running", "--pending" ->
                        "To choose jobs by state, write " + option.substring(2) + " without dashes.";
                    case "-j", "--job", "--jobs" -> "Write job IDs without an option, such as 17 or ws2/17.";
                    case "-n", "--name" -> "To choose jobs by name, write name=NAME.";
                    case "-w", "--nodelist", "--node" -> "To choose a node's jobs, write node:NAME.";
                    default -> null;
                });
    }
}
