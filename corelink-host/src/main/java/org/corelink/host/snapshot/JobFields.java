package org.corelink.host.snapshot;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The job that a snapshot is for.
 *
 * @param words its command
 * @param variables its environment. A typed variable leads into the copy, so it's empty here unless it's a search path or an environment
 * @param outputs the files that the submitting command writes to, as {@code DEVICE:INODE}
 * @param isForOtherNode whether the node of a rerun has asked for the copy. The job is unknown here then
 */
record JobFields(
        String node, List<String> words, Map<String, String> variables, Set<String> outputs, boolean isForOtherNode) {
    /** Reads {@code node}, {@code output}, {@code for-other-node}, and a job file's {@code arg}, {@code env} and {@code set}. Each ends with a zero byte. */
    static JobFields parse(String text) {
        String node = "";
        boolean isForOtherNode = false;
        List<String> words = new ArrayList<>();
        Map<String, String> variables = new HashMap<>();
        Map<String, String> typed = new HashMap<>();
        Set<String> outputs = new HashSet<>();
        for (String field : text.split("\0", -1)) {
            int equals = field.indexOf('=');
            String value = field.substring(equals + 1);
            switch (field.substring(0, equals + 1)) {
                case "node=" -> node = value;
                case "for-other-node=" -> isForOtherNode = true;
                case "output=" -> outputs.add(value);
                case "arg=" -> words.add(value);
                case "env=" -> addVariable(variables, value);
                case "set=" -> addVariable(typed, value);
                default -> {
                    // The text ends with an empty one.
                }
            }
        }
        typed.forEach((name, value) -> {
            boolean findsPrograms = name.endsWith("PATH") || name.equals("VIRTUAL_ENV") || name.equals("CONDA_PREFIX");
            variables.put(name, findsPrograms ? value : "");
        });
        return new JobFields(node, words, variables, outputs, isForOtherNode);
    }

    private static void addVariable(Map<String, String> variables, String assignment) {
        int equals = assignment.indexOf('=');
        if (equals > 0) {
            variables.put(assignment.substring(0, equals), assignment.substring(equals + 1));
        }
    }

    /** Empty if it isn't set. */
    String variable(String name) {
        return variables.getOrDefault(name, "");
    }

    /** The entries of a variable such as {@code PATH}. */
    List<String> searchPath(String name) {
        return variable(name).isEmpty() ? List.of() : List.of(variable(name).split(":", -1));
    }

    /** The file that a command's word leads to. */
    Optional<String> findProgram(Project project, String name) {
        if (name.contains("/")) {
            return Optional.of(name);
        }
        return searchPath("PATH").stream()
                .map(directory -> directory + "/" + name)
                .filter(file -> project.tree().isExecutable(project.resolve(file)))
                .findFirst();
    }

    /** The command as it reads on one line, which includes the words in the script of {@code sh -c}. */
    List<String> spacedWords() {
        return List.of(String.join(" ", words).split(" ", -1));
    }
}
