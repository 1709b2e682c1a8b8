package org.corelink.job.queue;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.corelink.job.queue.QueueClient.Presence;

/** What the queue knows of its clients. */
final class QueueClients {
    /** How long jobs keep their turn while their client isn't connected. A command may be blocked on its terminal. */
    private static final Duration RUNNER_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(2);

    private final Map<QueueClient, ClientState> clients = new HashMap<>();

    /** @param wasSeen whether it has ever been connected to this server */
    private record ClientState(QueueEvent.Contact contact, Duration since, boolean wasSeen) {}

    /** Returns whether the client has ever been connected to this server. */
    boolean update(QueueEvent.Contact contact, Moment now) {
        ClientState before = clients.get(contact.client());
        boolean wasSeen = contact.presence() == Presence.CONNECTED || (before != null && before.wasSeen);
        boolean isSame = before != null && before.contact.presence() == contact.presence();
        clients.put(contact.client(), new ClientState(contact, isSame ? before.since : now.uptime(), wasSeen));
        return wasSeen;
    }

    /** One that is gone doesn't count: its death must be noticed again for a job that arrives after it. */
    boolean knows(QueueClient client) {
        return clients.containsKey(client) && contact(client).presence() != Presence.GONE;
    }

    QueueEvent.Contact contact(QueueClient client) {
        return Objects.requireNonNull(clients.get(client)).contact;
    }

    void retainThoseOf(Collection<QueueJob> jobs) {
        clients.keySet().retainAll(jobs.stream().map(QueueJob::client).collect(Collectors.toSet()));
    }

    boolean isConnected(QueueClient client) {
        ClientState state = clients.get(client);
        return state != null && state.contact.presence() == Presence.CONNECTED;
    }

    boolean isExpected(QueueClient client, Moment now) {
        ClientState state = clients.get(client);
        return state != null
                && switch (state.contact.presence()) {
                    case CONNECTED -> true;
                    case DISCONNECTED ->
                        !now.hasReached(state.since.plus(client.isCommand() ? COMMAND_TIMEOUT : RUNNER_TIMEOUT));
                    case SUSPENDED, GONE -> false;
                };
    }
}
