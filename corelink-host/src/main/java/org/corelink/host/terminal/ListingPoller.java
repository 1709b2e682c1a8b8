package org.corelink.host.terminal;

import java.time.Duration;
import org.corelink.cluster.search.RowSelection;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.ui.table.Listing;

/** Requests the selected rows from the console every two seconds. With its own thread. */
@Impure
final class ListingPoller implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final ClusterSource source;
    private final TaskThread thread = new TaskThread("listing");
    private volatile RowSelection selection;
    private volatile Polled newest;

    /**
     * The newest listing.
     *
     * @param nanos when it was received
     * @param problem why there is no newer one; empty if there is no problem
     */
    record Polled(Listing listing, long nanos, String problem) {}

    private ListingPoller(ClusterSource source, RowSelection selection, Polled first) {
        this.source = source;
        this.selection = selection;
        this.newest = first;
    }

    /**
     * Sends the first request, and starts the thread.
     *
     * @throws ConsoleException if the first request fails
     */
    static ListingPoller start(ClusterSource source, RowSelection selection)
            throws ConsoleException, InterruptedException {
        ListingPoller poller =
                new ListingPoller(source, selection, new Polled(source.listing(selection), System.nanoTime(), ""));
        poller.thread.repeat("refreshing the table", INTERVAL, poller::poll);
        return poller;
    }

    Polled newest() {
        return newest;
    }

    /** Changes the selection, and requests it immediately. */
    void select(RowSelection next) {
        if (!selection.equals(next)) {
            selection = next;
            thread.run("applying a search", () -> {
                // Several keys in a short time need a single request.
                if (selection.equals(next)) {
                    poll();
                }
            });
        }
    }

    private void poll() {
        try {
            newest = new Polled(source.listing(selection), System.nanoTime(), "");
        } catch (ConsoleException e) {
            newest = new Polled(newest.listing(), newest.nanos(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
