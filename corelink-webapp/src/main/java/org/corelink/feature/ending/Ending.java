package org.corelink.feature.ending;

import jakarta.servlet.http.HttpServlet;
import java.util.Map;
import java.util.Optional;
import org.corelink.auth.pam.ProcessEnder;
import org.corelink.console.Console;
import org.corelink.feature.Feature;
import org.corelink.job.local.JobRecorder;

/** Kills GPU processes and jobs on this node. Absent where this console cannot do so as root. */
public final class Ending implements Feature {
    private final Console console;
    private final Optional<JobRecorder> recorder;

    public Ending(Console console, Optional<JobRecorder> recorder) {
        this.console = console;
        this.recorder = recorder;
    }

    @Override
    public Map<String, HttpServlet> servlets() {
        return console.find(ProcessEnder.class)
                .map(this::recorded)
                .<Map<String, HttpServlet>>map(ender -> Map.of(
                        EndForm.PATH,
                        new EndProcessServlet(console, ender),
                        KillJobServlet.PATH,
                        new KillJobServlet(console, ender)))
                .orElse(Map.of());
    }

    /** The record must know first, because the process can exit immediately. */
    private ProcessEnder recorded(ProcessEnder ender) {
        return (process, isForced) -> {
            recorder.ifPresent(jobs -> jobs.onKill(process));
            return ender.end(process, isForced);
        };
    }
}
