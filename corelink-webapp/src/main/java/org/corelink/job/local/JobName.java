package org.corelink.job.local;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.launcher.ProgramName;

/**
 * The name of a command as its user knows it: the script or module behind wrappers, launchers and interpreters. Other arguments can hold
 * secrets, so only a program's or script's file name is ever used.
 */
public final class JobName {
    private static final Pattern INTERPRETER =
            Pattern.compile("(?:python|pypy)[0-9.]*+|(?:ba|da|z|k)?sh|julia|Rscript|perl");

    /** They run the command that follows their own options. */
    private static final Set<String> WRAPPERS = Set.of(
            "env",
            "nohup",
            "nice",
            "ionice",
            "time",
            "timeout",
            "stdbuf",
            "taskset",
            "numactl",
            "setsid",
            "uv",
            "conda",
            "mamba",
            "micromamba",
            "pixi",
            "poetry",
            "pipenv",
            "pdm",
            "hatch");

    /** Their options are too varied to tell from a command, so only a script, a module or an interpreter counts. */
    private static final Set<String> LAUNCHERS = Set.of(
            "torchrun",
            "torch.distributed.run",
            "torch.distributed.launch",
            "accelerate",
            "accelerate.commands.launch",
            "deepspeed",
            "horovodrun",
            "mpirun",
            "mpiexec",
            "srun",
            "sudo",
            "systemd-run",
            "tmux",
            "screen",
            "docker",
            "podman",
            "apptainer",
            "singularity",
            "papermill",
            "nsys",
            "ncu",
            "cProfile",
            "pdb");

    private static final Pattern SCRIPT = Pattern.compile("[^-=\\s][^=]*\\.(?:py|sh|bash|jl|R|pl|ipynb)");
    private static final Pattern PROGRAM = Pattern.compile("[A-Za-z][\\w.+-]*+");

    /** Slurm names a job after the command if the user doesn't. */
    private static final Set<String> SLURM_DEFAULTS = Set.of("", "wrap", "sbatch", "interactive", "(null)");

    private JobName() {}

    /** {@code words} start with the program. */
    public static String of(List<String> words) {
        String program = fileName(words.getFirst());
        List<String> rest = words.subList(1, words.size());
        if (program.startsWith("py") && isInterpreter(program)) {
            String script = Objects.requireNonNullElse(ProgramName.of(words), program);
            return LAUNCHERS.contains(script)
                    ? behind(rest.subList(rest.indexOf(script) + 1, rest.size()))
                            .orElse(script)
                    : script;
        }
        if (isInterpreter(program)) {
            boolean isInline = rest.stream()
                    .takeWhile(word -> word.startsWith("-"))
                    .anyMatch(word -> word.matches("-[a-z]{0,4}c"));
            return behind(isInline ? split(rest) : rest).orElse(program);
        }
        if (LAUNCHERS.contains(program)) {
            return behind(split(rest)).orElse(program);
        }
        return WRAPPERS.contains(program) ? wrapped(rest).or(() -> behind(rest)).orElse(program) : program;
    }

    /** Whether the name of a Slurm job says less than that of its script. */
    static boolean isGeneric(String name) {
        return SLURM_DEFAULTS.contains(name)
                || isInterpreter(name)
                || WRAPPERS.contains(name)
                || LAUNCHERS.contains(name);
    }

    /** The command after a wrapper's arguments. A word after an option may be its value, so only a known one counts there. */
    private static Optional<String> wrapped(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            boolean mayBeValue = i > 0 && words.get(i - 1).matches("--?[A-Za-z][\\w-]*+");
            if (word.startsWith("-")
                    || word.contains("=")
                    || word.equals("run")
                    || !PROGRAM.matcher(fileName(word)).matches()) {
                continue;
            }
            if (!mayBeValue || isGeneric(fileName(word)) || SCRIPT.matcher(word).matches()) {
                return Optional.of(of(words.subList(i, words.size())));
            }
        }
        return Optional.empty();
    }

    /** The first script, module or Python command. */
    private static Optional<String> behind(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (SCRIPT.matcher(word).matches()) {
                return Optional.of(fileName(word));
            }
            if (fileName(word).startsWith("py") && isInterpreter(fileName(word))) {
                return Optional.of(of(words.subList(i, words.size())));
            }
            if (i > 0
                    && words.get(i - 1).matches("-m|--module")
                    && PROGRAM.matcher(word).matches()) {
                return Optional.of(word);
            }
        }
        return Optional.empty();
    }

    /** The words of shell text, roughly. Files that it sources prepare the job, and aren't the job. */
    private static List<String> split(List<String> texts) {
        return texts.stream()
                .flatMap(text -> Stream.of(text.split("[;&|()\\n]", -1)))
                .map(String::strip)
                .filter(command -> !command.startsWith("source ") && !command.startsWith(". "))
                .flatMap(command -> Stream.of(command.split("[\\s'\"]", -1)))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static boolean isInterpreter(String program) {
        return INTERPRETER.matcher(program).matches();
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
