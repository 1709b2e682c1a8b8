package org.corelink.ui.page;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.search.RowSelection;
import org.corelink.shared.EnumWords;

/**
 * The address of the cluster page: everything that the page shows, without default values. The same address shows the same to
 * every user.
 *
 * @param view how the page shows the cluster
 * @param selection which rows, columns and order
 * @param page of the table of GPUs, from 1 on
 * @param size rows of a page
 * @param kept further parameters, as they were given
 */
public record TableAddress(View view, RowSelection selection, int page, int size, Map<String, String> kept) {
    /** The columns that the table of GPUs has at first. */
    public static final List<Column> COLUMNS = List.of(
            Column.NODE,
            Column.GPU,
            Column.MODEL,
            Column.UTILIZATION,
            Column.MEMORY,
            Column.TEMPERATURE,
            Column.POWER,
            Column.USER,
            Column.TROUBLE);

    /** The node whose GPUs are open in the list of nodes. */
    public static final String OPEN = "open";

    /** Name of the label by which the list of nodes is grouped. */
    public static final String GROUP = "group";

    /** What can be chosen as rows of a page. */
    public static final List<Integer> SIZES = List.of(25, 50, 100, 250);

    private static final int USUAL_SIZE = 50;
    private static final String VIEW = "view";
    private static final String PAGE = "page";
    private static final String SIZE = "size";
    public static final String KIOSK = "kiosk";

    /** The last three are those of a single node's charts. */
    private static final List<String> KEPT = List.of(KIOSK, "transport", "by", GROUP, OPEN, "from", "to", "metric");

    /** How the page shows the cluster. */
    public enum View {
        /** A row for each node. */
        NODES,
        /** A row for each GPU. */
        GPUS,
        /** A tile for each GPU. */
        MAP;

        public String word() {
            return EnumWords.of(this);
        }

        /**
         * The view of an address. Addresses without a view, but with parameters of the table, are from releases in which the
         * table of GPUs was the start page.
         */
        private static View of(Function<String, Optional<String>> parameter) {
            Optional<String> asked = parameter.apply(VIEW);
            boolean isOfTable = Stream.concat(RowSelection.PARAMETERS.stream(), Stream.of(PAGE, SIZE))
                    .anyMatch(name -> parameter.apply(name).isPresent());
            return Arrays.stream(values())
                    .filter(view -> asked.filter(view.word()::equals).isPresent())
                    .findFirst()
                    .orElse(isOfTable || asked.filter("table"::equals).isPresent() ? GPUS : NODES);
        }
    }

    /** The address with these parameters; an invalid page or size is the default. */
    public static TableAddress of(RowSelection selection, Function<String, Optional<String>> parameter) {
        int page = parameter
                .apply(PAGE)
                .filter(text -> text.matches("[1-9][0-9]{0,5}"))
                .map(Integer::parseInt)
                .orElse(1);
        int size = SIZES.stream()
                .filter(each ->
                        parameter.apply(SIZE).filter(each.toString()::equals).isPresent())
                .findFirst()
                .orElse(USUAL_SIZE);
        SequencedMap<String, String> kept = new LinkedHashMap<>();
        KEPT.forEach(name -> parameter.apply(name).ifPresent(value -> kept.put(name, value)));
        return new TableAddress(View.of(parameter), selection, page, size, kept);
    }

    public TableAddress with(RowSelection other) {
        return new TableAddress(view, other, 1, size, kept);
    }

    public TableAddress onPage(int other) {
        return new TableAddress(view, selection, other, size, kept);
    }

    public TableAddress ofSize(int other) {
        return new TableAddress(view, selection, 1, other, kept);
    }

    public TableAddress in(View other) {
        return new TableAddress(other, selection, page, size, kept);
    }

    /** The same with the GPUs of this node open; empty for none. */
    public TableAddress opening(String node) {
        return keeping(OPEN, node);
    }

    /** The same with the nodes grouped by this label; empty for no groups. */
    public TableAddress grouped(String label) {
        return keeping(GROUP, label);
    }

    private TableAddress keeping(String name, String value) {
        SequencedMap<String, String> other = new LinkedHashMap<>(kept);
        other.remove(name);
        if (!value.isEmpty()) {
            other.put(name, value);
        }
        return new TableAddress(view, selection, page, size, other);
    }

    /** Everything behind the question mark, which is always there: a link to the same page. */
    @Override
    public String toString() {
        SequencedMap<String, String> all = new LinkedHashMap<>(kept);
        all.putAll(selection.parameters(COLUMNS));
        if (page != 1) {
            all.put(PAGE, Integer.toString(page));
        }
        if (size != USUAL_SIZE) {
            all.put(SIZE, Integer.toString(size));
        }
        boolean looksLikeTable = all.size() > kept.size();
        if (view != View.NODES || looksLikeTable) {
            all.putFirst(VIEW, view.word());
        }
        return query(all);
    }

    /** {@code "?q=util%3E80&sort=-util"}. */
    public static String query(SequencedMap<String, String> parameters) {
        StringBuilder query = new StringBuilder("?");
        parameters.forEach((name, value) -> query.append(query.length() > 1 ? "&" : "")
                .append(name)
                .append('=')
                .append(URLEncoder.encode(value, StandardCharsets.UTF_8)));
        return query.toString();
    }
}
