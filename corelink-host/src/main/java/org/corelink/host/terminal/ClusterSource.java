package org.corelink.host.terminal;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.corelink.cluster.Column;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.ConsoleClient.ConsoleException.Cause;
import org.corelink.host.terminal.ConsoleClient.LateResponseException;
import org.corelink.host.terminal.ConsoleClient.Response;
import org.corelink.search.RowSelection;
import org.corelink.shared.JsonObject;

/**
 * The state of the cluster, from the API of a console.
 *
 * @param client sends the requests
 * @param authorization header that identifies the user
 */
public record ClusterSource(ConsoleClient client, String authorization) {
    /** The table needs these columns even if the user selects others. */
    private static final Set<Column> ALWAYS =
            Set.of(Column.NODE, Column.STATE, Column.GPU, Column.SEEN, Column.TROUBLE);

    private static final String ROWS = "/api/v1/rows.json";
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;

    /** The selected rows, as the JSON of the console. */
    public byte[] rows(RowSelection selection) throws ConsoleException, InterruptedException {
        return content(ROWS, selection.parameters());
    }

    /** Id of the node whose console answers. */
    String self() throws ConsoleException, InterruptedException {
        return object("/api/v1/summary", Map.of()).requiredText("self");
    }

    /** The node whose console answers. */
    JsonObject node() throws ConsoleException, InterruptedException {
        return object("/api/v1/nodes/" + self(), Map.of());
    }

    public JsonObject object(String path, Map<String, String> query) throws ConsoleException, InterruptedException {
        try {
            return JsonObject.read(content(path, query));
        } catch (IllegalArgumentException e) {
            throw new ConsoleException(Cause.ERROR, "The response of the console is invalid: " + e.getMessage());
        }
    }

    /** The response of the console as it is. */
    public byte[] content(String path, Map<String, String> query) throws ConsoleException, InterruptedException {
        Response response = response(path, query);
        return switch (response.status()) {
            case OK -> response.body();
            case UNAUTHORIZED -> throw new ConsoleException(Cause.NOT_SIGNED_IN, "The console requires a sign-in.");
            default -> throw new ConsoleException(Cause.ERROR, problem(response));
        };
    }

    /** The selected rows, with all columns that the table needs. */
    Listing listing(RowSelection selection) throws ConsoleException, InterruptedException {
        Set<Column> columns = new TreeSet<>(ALWAYS);
        columns.addAll(selection.columns());
        // Their cells have the form VALUE/LIMIT.
        if (columns.contains(Column.MEMORY)) {
            columns.add(Column.MEMORY_TOTAL);
        }
        if (columns.contains(Column.POWER)) {
            columns.add(Column.POWER_LIMIT);
        }
        RowSelection whole = new RowSelection(selection.query(), selection.sort(), columns, selection.troubleFirst());
        return Listing.of(object(ROWS, whole.parameters()));
    }

    private Response response(String path, Map<String, String> query) throws ConsoleException, InterruptedException {
        try {
            return client.get(path, query, authorization);
        } catch (LateResponseException e) {
            throw new ConsoleException(
                    Cause.NO_RESPONSE, "The console has not answered in time. This host is busy: try again.");
        } catch (IOException e) {
            String why = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
            throw new ConsoleException(Cause.NO_RESPONSE, "The console does not answer (" + why + ").");
        }
    }

    private static String problem(Response response) {
        String unknown = "The console responded with status " + response.status() + ".";
        try {
            // RFC 9457
            return JsonObject.read(response.body()).text("detail").orElse(unknown);
        } catch (IllegalArgumentException e) {
            return unknown;
        }
    }
}
