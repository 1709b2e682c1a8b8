package org.corelink.job.kill;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.gpu.source.GpuOpeners;
import org.corelink.node.launcher.ProgramName;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.shared.Impure;

/**
 * Recognizes a killed training when its job starts it again with other arguments, before it has reached a GPU. A wrong match would cut a
 * save short, while a missed one still gets the signal on the GPU, so paths are compared as they were typed. {@code lib/job-ending} must
 * arrive at the same text.
 */
@Impure
final class TrainingScript {
    private static final String PYTHON = "python";
    private static final Pattern NUMBER = Pattern.compile("[0-9.e-]++");

    private TrainingScript() {}

    /**
     * The scripts that a job must not start again. Read them before the signal.
     *
     * @param workers those of the processes that the driver lists. If none uses a GPU, any program may be a training
     */
    static Set<String> ofJob(List<LinuxProcess> processes, List<LinuxProcess> workers) {
        List<LinuxProcess> trainings = workers;
        if (trainings.isEmpty()) {
            trainings = processes.stream().filter(GpuOpeners::computes).toList();
        }
        if (trainings.isEmpty()) {
            trainings = processes.stream().filter(TrainingScript::mayTrain).toList();
        }
        return trainings.stream()
                .map(TrainingScript::of)
                .filter(script -> !script.isEmpty())
                .collect(Collectors.toSet());
    }

    /** A trap may well repeat the job's {@code tee}, or a copy that the signal has interrupted. */
    private static boolean mayTrain(LinuxProcess process) {
        boolean runsOthers = SignalOrder.isShell(process) || SignalOrder.isWrapper(process);
        return !runsOthers && !process.readsOwnPipe() && !process.isReadingFile();
    }

    /** The program and its first operand, such as {@code python train.py} of {@code python3 -u ./train.py --lr 1}; empty if unknown. */
    static String of(LinuxProcess process) {
        List<String> words = process.withAncestors()
                .dropWhile(SignalOrder::isMultiprocessing)
                .findFirst()
                .map(LinuxProcess::arguments)
                .orElse(List.of());
        if (words.isEmpty()) {
            return "";
        }
        String name = words.getFirst().substring(words.getFirst().lastIndexOf('/') + 1);
        boolean isPython = ProgramName.isPython(name);
        if (!isPython && SignalOrder.isMultiprocessing(process)) {
            return "";
        }
        String script = (isPython ? PYTHON : name) + operand(words);
        // Python reads its code from standard input then.
        return script.equals(PYTHON) ? "" : script.replaceAll("\\p{Cntrl}", "");
    }

    /** With a leading space; empty for none. */
    private static String operand(List<String> words) {
        for (int i = 1; i < words.size(); i++) {
            String word = words.get(i);
            String previous = words.get(i - 1);
            boolean isValue = previous.equals("-W")
                    || previous.equals("-X")
                    || (previous.startsWith("-") && NUMBER.matcher(word).matches());
            if (!word.startsWith("-") && !isValue) {
                return " " + word.replaceFirst("^\\./", "");
            }
        }
        return "";
    }
}
