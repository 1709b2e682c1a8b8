package org.corelink.ui.page.dashboard;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Row;
import org.corelink.ui.context.Console;
import org.jspecify.annotations.Nullable;

/** The programs that stand still when the page is made. */
@Named
@RequestScoped
public class StalledPrograms {
    private final List<StalledProgram> all;

    @Inject
    public StalledPrograms(Console console) {
        this(console.find(StalledProgram.Source.class)
                .map(StalledProgram.Source::now)
                .orElse(List.of()));
    }

    StalledPrograms(List<StalledProgram> all) {
        this.all = List.copyOf(all);
    }

    /** Those with GPUs on a node that wait for another node. A node that stops a program has a problem, which says so. */
    public List<StalledProgram> ofNode(String id) {
        return all.stream()
                .filter(program -> program.isOn(id) && !program.node().value().equals(id))
                .toList();
    }

    /** The GPU for which this GPU waits: {@code "ws5 GPU 3"}; empty for none. */
    public String awaitedBy(String rowKey) {
        return all.stream()
                .filter(program -> program.rows().contains(rowKey))
                .map(StalledProgram::place)
                .findFirst()
                .orElse("");
    }

    /**
     * Those that a search has found with all their GPUs, and those of the reader.
     *
     * @param rows only needed if there are such programs
     * @param isFiltered whether the rows are the result of a search
     */
    List<StalledProgram> in(Supplier<List<Row>> rows, boolean isFiltered, @Nullable String reader) {
        if (all.isEmpty()) {
            return all;
        }
        Set<String> found = rows.get().stream().map(Row::key).collect(Collectors.toSet());
        return all.stream()
                .filter(program ->
                        found.containsAll(program.rows()) && (isFiltered || Objects.equals(program.user(), reader)))
                .toList();
    }

    /** The rows with those first that stop these programs, also if the search has not found them. */
    static List<Row> withCausesFirst(List<Row> found, List<StalledProgram> programs, List<Row> all) {
        List<Row> causes = all.stream()
                .filter(row -> programs.stream().anyMatch(program -> program.isStoppedBy(row)))
                .toList();
        return causes.isEmpty()
                ? found
                : Stream.concat(causes.stream(), found.stream().filter(row -> !causes.contains(row)))
                        .toList();
    }
}
