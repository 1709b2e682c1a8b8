package org.corelink.feature.terminal;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.search.RowSelection;
import org.corelink.ui.table.Listing;
import org.corelink.ui.table.TableColumns;
import org.corelink.ui.table.TableFormat;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.CommandArguments;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.CommandSyntax;

/**
 * The options of {@code corelink nodes} and {@code corelink top}. Texts are empty if the option is missing.
 *
 * @param by {@code gpu} or {@code node}
 * @param isFlagForm whether it was typed as {@code --nodes}, whose piped output scripts parse
 */
public record NodesOptions(String search, String sort, String columns, String by, Output output, boolean isFlagForm) {

    private static final Map<String, TableFormat> FORMATS = Map.of("gpu", TableFormat.GPUS, "node", TableFormat.NODES);

    public enum Output {
        TABLE,
        JSON,
        NAMES
    }

    /** Reads and checks the arguments. */
    public static NodesOptions of(CommandArguments arguments, boolean isFlagForm) throws CommandException {
        if (arguments.has(CommandSyntax.JSON) && arguments.has(TerminalSyntax.NAMES)) {
            throw CommandException.usage("Use either --json or --names");
        }
        NodesOptions options = new NodesOptions(
                TerminalSyntax.search(arguments),
                arguments.get(TerminalSyntax.SORT).orElse(""),
                arguments.get(TerminalSyntax.COLUMNS).orElse(""),
                arguments.get(TerminalSyntax.BY).orElse(""),
                arguments.has(CommandSyntax.JSON)
                        ? Output.JSON
                        : arguments.has(TerminalSyntax.NAMES) ? Output.NAMES : Output.TABLE,
                isFlagForm);
        if (!options.by.isEmpty() && options.chosenFormat().isEmpty()) {
            throw CommandException.usage("--by must be gpu or node");
        }
        return options;
    }

    /** What is invalid in any cluster, for people. */
    public List<String> faults() {
        return RowSelection.read(this::parameter).faults();
    }

    /** The rows and columns for this output. JSON and the classic table have the API's default columns. */
    public RowSelection selection(OptionalInt width) {
        return RowSelection.read(this::parameter, defaultColumns(width)).selection();
    }

    /** The same where the cluster is known, so that its labels work as search keys and typos in them are found. */
    RowSelection.Reading read(OptionalInt width, ClusterView view) {
        return RowSelection.read(this::parameter, defaultColumns(width), view);
    }

    private Collection<Column> defaultColumns(OptionalInt width) {
        return output == Output.JSON || isClassic(width) ? RowSelection.USUAL_COLUMNS : TableColumns.DEFAULT;
    }

    /** The format that {@code --by} names. */
    public Optional<TableFormat> chosenFormat() {
        return Optional.ofNullable(FORMATS.get(by));
    }

    TableFormat format(Listing listing, OptionalInt width) {
        if (isClassic(width)) {
            return TableFormat.CLASSIC;
        }
        return chosenFormat().orElse(width.isPresent() ? TableFormat.forTerminal(listing) : TableFormat.GPUS);
    }

    private boolean isClassic(OptionalInt width) {
        return isFlagForm && width.isEmpty() && by.isEmpty();
    }

    private Optional<String> parameter(String name) {
        return Optional.ofNullable(
                Map.of(RowSelection.QUERY, search, RowSelection.SORT, sort, RowSelection.COLUMNS, columns)
                        .get(name));
    }
}
