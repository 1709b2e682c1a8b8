package org.corelink.cluster.fit;

import java.util.List;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * Where a model fits, as the web UI shows it and the API sends it to {@code corelink fits}.
 *
 * @param reasons why it fits nowhere; empty if there are rooms
 */
public record RoomReport(List<ModelRoom> rooms, List<String> reasons) {
    static final String NOWHERE = "It doesn't fit on any node, now or after current reservations expire.";

    private static final int MAX_NAMES = 3;

    public RoomReport {
        rooms = List.copyOf(rooms);
        reasons = List.copyOf(reasons);
    }

    public static RoomReport of(ClusterView view, long mib, boolean includeShared, @Nullable String user) {
        // The API takes no larger number, and no node comes close to it.
        long needed = Math.min(mib, Integer.MAX_VALUE);
        List<ModelRoom> rooms = RoomSearch.rooms(view, needed, includeShared, user);
        return new RoomReport(rooms, rooms.isEmpty() ? NoRoom.reasons(view, needed, includeShared, user) : List.of());
    }

    /** Reads the API's response. */
    public static RoomReport read(JsonObject json) {
        return new RoomReport(
                json.list("rooms", JsonObject.class).stream()
                        .map(ModelRoom::read)
                        .toList(),
                json.list("reasons", String.class));
    }

    /** The API's response. */
    public byte[] toJson() {
        return JsonFields.document(json -> json.objects(
                        "rooms", rooms, (each, room) -> room.write(each.text("node", room.node())))
                .texts("reasons", reasons));
    }

    /** One sentence, such as {@code "That fits now on ws1, ws2, ws3 and 4 more."} */
    public String brief() {
        if (rooms.isEmpty()) {
            return "That fits nowhere.";
        }
        List<ModelRoom> now = rooms.stream().filter(room -> room.from() == null).toList();
        return now.isEmpty()
                ? "That fits on " + names(rooms) + " when reservations expire."
                : "That fits now on " + names(now) + ".";
    }

    private static String names(List<ModelRoom> rooms) {
        List<String> hosts = rooms.stream().map(ModelRoom::host).distinct().toList();
        return hosts.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (hosts.size() > MAX_NAMES ? " and " + (hosts.size() - MAX_NAMES) + " more" : "");
    }
}
