package org.corelink.job.local;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a job's log, without what launchers and loggers put before it.
 *
 * @param process the prefix of the process that printed it, or empty
 */
record LogLine(int index, String process, String text) {
    /** What PyTorch, torchrun's {@code --tee}, Ray, vLLM and {@code srun --label} put before the lines of a process. */
    private static final Pattern PREFIX = Pattern.compile("(?:\\[[a-z]{1,10}[0-9]{1,5}\\]:(?=\\[)|\\[rank[0-9]{1,5}\\]:"
            + " ?|\\[[a-z]{1,10}[0-9]{1,5}\\]:|\\([^()]{0,80}?pid=[^()]{1,60}\\)(?: |$)| ?[0-9]{1,4}: )*+");

    /** What vLLM, wandb and exception groups put before each line of a traceback. */
    private static final Pattern MARGIN = Pattern.compile(
            "^(?:(?:ERROR|CRITICAL) [0-9 :.-]++\\[?[\\w./]++:[0-9]++\\] ?|wandb: ERROR ?)?(?: {2,}+\\|(?: |$))?");

    private static final Pattern PROGRESS = Pattern.compile(
            "(?i)\\b(?:epoch|step|iter|iteration|loss|accuracy)[ :='\"\\[]{1,4}[0-9]|[0-9]%\\||HTTP/1.1\" 200");
    private static final Pattern RECOVERY =
            Pattern.compile("(?i)^(?:retrying|falling back|continuing)\\b|Agent starting run");
    private static final Pattern WARNING =
            Pattern.compile("(?<!=)\\b(?:INFO|DEBUG|WARNING)\\b|[Ww]arning[: ]|: [IW] |^\\[?[IW][0-9]{3,4} "
                    + "|(?i:\\b(?:retrying|trying (?:a|again|with)|falling back|skipping)\\b)");

    static LogLine parse(int index, String line) {
        Matcher prefix = PREFIX.matcher(line);
        String process = prefix.lookingAt() ? prefix.group() : "";
        return new LogLine(
                index,
                process.strip(),
                MARGIN.matcher(line.substring(process.length())).replaceFirst(""));
    }

    int indent() {
        return text.length() - text.stripLeading().length();
    }

    /** Whether wandb printed it, which adds a long summary even after a crash. */
    boolean isWandb() {
        return text.startsWith("wandb:") || text.contains(" wandb.");
    }

    boolean isProgress() {
        return !isWandb() && PROGRESS.matcher(text).find();
    }

    boolean isRecovery() {
        return RECOVERY.matcher(text).find();
    }

    boolean isWarning() {
        return WARNING.matcher(text).find();
    }
}
