package org.corelink.host.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.node.exec.BinaryProgram;
import org.corelink.shared.Impure;

/** Poetry names an environment after its project's path, so in a copy, it would make an empty one. It takes {@code VIRTUAL_ENV} instead. */
@Impure
record Poetry(Project project, CopyPlan plan, JobFields job) {
    private static final String ASK = "cd \"$1\" && exec \"$2\" env info --path";

    /** Empty if the job doesn't use Poetry, or Poetry finds the environment by itself. Asking takes about a second. */
    Optional<String> environment() {
        if (!job.variable("VIRTUAL_ENV").isEmpty() || !plan.hasFile("pyproject.toml")) {
            return Optional.empty();
        }
        Stream<String> scripts = plan.entries().entrySet().stream()
                .filter(each -> each.getKey().endsWith("sh") || each.getKey().endsWith("Makefile"))
                .map(each -> each.getValue() instanceof Entry.CopiedFile file ? file.data() : "");
        Optional<String> typed = job.spacedWords().stream()
                .filter(word -> Names.last(word).equals("poetry"))
                .findFirst();
        if (typed.isEmpty() && scripts.noneMatch(script -> script.contains("poetry "))) {
            return Optional.empty();
        }
        return job.findProgram(project, typed.orElse("poetry"))
                .flatMap(this::ask)
                .filter(path -> path.startsWith("/") && !path.equals(job.variable("CONDA_PREFIX")))
                .filter(path -> !Names.last(path).equals(".venv"));
    }

    /** If Poetry fails here, it also does in the job, whose log then has its message. */
    private Optional<String> ask(String poetry) {
        List<String> argv = List.of("/bin/sh", "-c", ASK, "sh", project.resolve("."), poetry);
        try {
            BinaryProgram.Result result = BinaryProgram.run(argv, List.of(), OutputStream.nullOutputStream());
            return result.exitCode() == 0 ? result.output().lines().reduce((_, last) -> last) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
