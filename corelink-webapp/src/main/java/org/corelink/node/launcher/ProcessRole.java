package org.corelink.node.launcher;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;

/**
 * What a process's command line and environment say about its role in a job.
 *
 * @param program see {@link ProgramName}; empty if unknown
 * @param environment as it was when the process started; empty if it can't be read
 */
record ProcessRole(
        LinuxProcess source,
        RunningProcess process,
        String program,
        List<String> arguments,
        Map<String, String> environment) {

    private static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "ash", "zsh", "ksh", "fish", "csh", "tcsh");
    private static final Set<String> SHELL_OPTIONS_WITH_VALUE = Set.of("--rcfile", "--init-file", "-o", "-O");

    /** Programs that start unrelated jobs over time. */
    private static final Pattern HOSTS = Pattern.compile("sshd(?:-session)?:?|tmux:?|screen|SCREEN|zellij|cron|CRON|atd"
            + "|supervisord|code-server|node|ray|jupyter(?:-lab|-labhub|-notebook|-nbclassic|-server|_server|lab)?"
            + "|jupyterhub(?:-singleuser)?|batchspawner-singleuser|notebook");

    /** How Python's multiprocessing and joblib start workers. */
    private static final Pattern POOL_WORKER =
            Pattern.compile("--multiprocessing-fork|multiprocessing\\.forkserver|joblib\\.externals\\.loky");

    /** Empty if the process has exited or is hidden. */
    static Optional<ProcessRole> read(LinuxProcess source) {
        return source.identity().map(process -> {
            List<String> arguments = source.arguments();
            return new ProcessRole(
                    source,
                    process,
                    Objects.requireNonNullElse(ProgramName.of(arguments), ""),
                    arguments,
                    source.environment());
        });
    }

    String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    /** A login shell has a dash in front of its name. */
    boolean isShell() {
        return SHELLS.contains(program.startsWith("-") ? program.substring(1) : program);
    }

    /** Whether it is a terminal session or a service such as a Jupyter server, which is never part of a job. */
    boolean hostsJobs() {
        return isShell() ? !runsScript() : HOSTS.matcher(program).matches();
    }

    private boolean runsScript() {
        for (int i = 1; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (!argument.isEmpty()
                    && !argument.startsWith("-")
                    && !SHELL_OPTIONS_WITH_VALUE.contains(arguments.get(i - 1))) {
                return true;
            }
        }
        return false;
    }

    /** Whether it adopts orphans. */
    boolean isInit() {
        return process.pid() == 1 || program.equals("systemd");
    }

    /** Whether a library started it, so that its name means nothing to the user. Ray, vLLM and SGLang use titles with "::". */
    boolean isAnonymous() {
        return program.contains("::")
                || program.equals("raylet")
                || program.equals("default_worker.py")
                || arguments.stream()
                        .anyMatch(argument -> POOL_WORKER.matcher(argument).find());
    }

    boolean isKernel() {
        return program.startsWith("ipykernel");
    }
}
