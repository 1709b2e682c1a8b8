package org.corelink.host.terminal;

import java.util.List;
import java.util.Optional;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.RowSelection;
import org.corelink.cluster.search.RowSelection.SortKey;
import org.corelink.ui.table.TableFormat;
import org.jspecify.annotations.Nullable;

/**
 * The state of the live view. Immutable; {@link #on} returns the state after a key.
 *
 * @param selection the selected rows and columns, and their order
 * @param first number of the first visible row
 * @param typed the search that the user is typing; null = none
 * @param ended whether the user has ended the view
 * @param format what the user has chosen; null to go by the number of rows
 */
record TopState(
        RowSelection selection,
        int first,
        @Nullable String typed,
        boolean ended,
        @Nullable TableFormat format) {
    static TopState of(RowSelection selection) {
        return new TopState(selection, 0, null, false, null);
    }

    TopState with(@Nullable TableFormat other) {
        return new TopState(selection, 0, typed, ended, other);
    }

    TopState end() {
        return new TopState(selection, first, typed, true, format);
    }

    /** The error in the search that the user is typing; empty if it is valid. */
    String fault() {
        return typed != null && Query.parse(typed) instanceof QueryResult.Misunderstood(String message, int _)
                ? message
                : "";
    }

    /**
     * The state after a key.
     *
     * @param letter the character of {@link KeyStroke#LETTER}
     */
    TopState on(KeyStroke key, String letter, Viewport seen) {
        return typed == null ? onList(key, letter, seen) : onSearch(key, letter);
    }

    private TopState onSearch(KeyStroke key, String letter) {
        String text = typed == null ? "" : typed;
        return switch (key) {
            case LETTER -> typing(text.length() + letter.length() > Query.MAX_LENGTH ? text : text + letter);
            case BACKSPACE ->
                typing(text.substring(0, text.offsetByCodePoints(text.length(), text.isEmpty() ? 0 : -1)));
            case KILL -> typing("");
            case ESCAPE -> typing(null);
            case ENTER ->
                Query.parse(text) instanceof QueryResult.Understood(Query query)
                        ? new TopState(selection.with(query), 0, null, false, format)
                        : this;
            default -> this;
        };
    }

    private TopState typing(@Nullable String text) {
        return new TopState(selection, first, text, false, format);
    }

    private TopState onList(KeyStroke key, String letter, Viewport seen) {
        return switch (key) {
            case UP -> from(first - 1, seen);
            case DOWN -> from(first + 1, seen);
            case PAGE_UP -> from(first - seen.lines(), seen);
            case PAGE_DOWN -> from(first + seen.lines(), seen);
            case HOME -> from(0, seen);
            case END -> from(Integer.MAX_VALUE / 2, seen);
            case LEFT -> sorted(-1, seen.columns());
            case RIGHT -> sorted(1, seen.columns());
            case ESCAPE -> selected(selection.with(Query.ALL));
            case LETTER -> onLetter(letter, seen);
            case ENTER, BACKSPACE, KILL -> this;
        };
    }

    private TopState onLetter(String letter, Viewport seen) {
        return switch (letter) {
            case "q", "Q" -> end();
            case "/" -> typing(selection.query().toString());
            case "r" ->
                selected(selection.sortedBy(
                        selection.sort().stream().map(TopState::reversed).toList()));
            case "!" -> selected(selection.withTroubleFirst(!selection.troubleFirst()));
            case "v" -> with(seen.format() == TableFormat.NODES ? TableFormat.GPUS : TableFormat.NODES);
            case "j" -> from(first + 1, seen);
            case "k" -> from(first - 1, seen);
            case " " -> from(first + seen.lines(), seen);
            case "g" -> from(0, seen);
            case "G" -> from(Integer.MAX_VALUE / 2, seen);
            case "<" -> sorted(-1, seen.columns());
            case ">" -> sorted(1, seen.columns());
            default -> this;
        };
    }

    private TopState from(int row, Viewport seen) {
        return new TopState(selection, seen.clamp(row), null, false, format);
    }

    private TopState selected(RowSelection other) {
        return new TopState(other, 0, null, false, format);
    }

    private static SortKey reversed(SortKey key) {
        return new SortKey(key.column(), !key.ascending());
    }

    /** Sorts by the next column to the left or right; left of the first column, by node. */
    private TopState sorted(int step, List<Column> columns) {
        Optional<Column> now = selection.sort().stream().findFirst().map(SortKey::column);
        int place = now.map(columns::indexOf).orElse(-1) + step;
        if (place < -1 || place >= columns.size()) {
            return this;
        }
        return selected(selection.sortedBy(place < 0 ? List.of() : List.of(usual(columns.get(place)))));
    }

    /** The usual order of a column: numbers begin with the highest. */
    private static SortKey usual(Column column) {
        return new SortKey(column, !(column.meaning() instanceof Amount) || column == Column.GPU);
    }

    enum KeyStroke {
        UP,
        DOWN,
        PAGE_UP,
        PAGE_DOWN,
        HOME,
        END,
        LEFT,
        RIGHT,
        ENTER,
        BACKSPACE,
        /** Deletes the input. */
        KILL,
        ESCAPE,
        /** Any printable character. */
        LETTER
    }

    /**
     * The visible part of the list.
     *
     * @param lines number of visible rows
     * @param rows number of all rows
     * @param columns the visible columns, from left to right
     */
    record Viewport(int lines, int rows, List<Column> columns, TableFormat format) {
        /** The first visible row that is nearest to {@code wanted}, without empty lines after the last row. */
        int clamp(int wanted) {
            return Math.clamp(wanted, 0, Math.max(0, rows - lines));
        }
    }
}
