package org.corelink.job.feature;

import jakarta.servlet.http.HttpServlet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.job.kill.EndForm;
import org.corelink.job.kill.EndProcessServlet;
import org.corelink.job.kill.JobKiller;
import org.corelink.job.kill.KillJobServlet;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.Feature;
import org.corelink.ui.context.Console;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalReply;

/** Kills GPU processes and jobs on this node. Without root, the web UI can only cancel queued jobs. */
@Impure
public final class Ending implements Feature {
    private final Console console;
    private final JobKiller killer;

    public Ending(Console console, JobKiller killer) {
        this.console = console;
        this.killer = killer;
    }

    /** {@code lib/job-signal} asks which of the caller's processes are on a GPU. */
    @Override
    public List<LocalCommand> localCommands() {
        return List.of(
                LocalCommand.forAnyone("gpu-processes", request -> LocalReply.ok(gpuProcesses(request.caller()))));
    }

    private String gpuProcesses(Caller caller) {
        return killer.gpuProcesses().stream()
                .filter(pid -> caller.isRoot() || LinuxProcess.of(pid).hasUid(caller.uid()))
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    @Override
    public Map<String, HttpServlet> servlets() {
        Map<String, HttpServlet> servlets = new HashMap<>();
        servlets.put(KillJobServlet.PATH, new KillJobServlet(console, killer));
        killer.processEnder().ifPresent(ender -> servlets.put(EndForm.PATH, new EndProcessServlet(console, ender)));
        return servlets;
    }
}
