package org.corelink.node;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The name and ID of a running job, for lists of GPUs and processes. Each node adds them to the states that it has, from the jobs' records.
 *
 * @param id such as {@code ws2/17}; empty for none
 */
public record JobTitle(String name, String id, List<Integer> gpus, List<Long> pids) {
    public static final Section<List<JobTitle>> SECTION = new Section<>(Section.LOCAL, JobTitle::write, JobTitle::read);

    /** The job of a process. */
    public static Optional<JobTitle> of(NodeState state, long pid) {
        return all(state).filter(title -> title.pids.contains(pid)).findFirst();
    }

    /** The jobs that use a GPU or were given it. */
    public static Stream<JobTitle> on(NodeState state, int gpu) {
        return all(state).filter(title -> title.gpus.contains(gpu));
    }

    private static Stream<JobTitle> all(NodeState state) {
        return state.host().sections().get(SECTION).orElse(List.of()).stream();
    }

    /** {@code "lr-1e-3 (ws2/17)"}. */
    public String text() {
        return withId(name);
    }

    public String withId(String text) {
        return id.isEmpty() ? text : text + " (" + id + ")";
    }

    /** Names and IDs have no control characters. */
    private static byte[] write(List<JobTitle> titles) {
        return titles.stream()
                .map(title -> String.join("\t", title.name, title.id, join(title.gpus), join(title.pids)))
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String join(List<? extends Number> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static List<JobTitle> read(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split("\t", -1))
                .map(fields -> new JobTitle(
                        fields[0],
                        fields[1],
                        split(fields[2]).map(Integer::valueOf).toList(),
                        split(fields[3]).map(Long::valueOf).toList()))
                .toList();
    }

    private static Stream<String> split(String numbers) {
        return Stream.of(numbers.split(",", -1)).filter(number -> !number.isEmpty());
    }
}
