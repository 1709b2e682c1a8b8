package org.corelink.node.wire;

import java.util.List;
import org.corelink.node.owner.Pods;
import org.jspecify.annotations.Nullable;

/**
 * The names of pods, which are longer than the fields for names of users. A second field has the whole names in the same order, and an empty
 * text for each name that was not cut.
 */
final class LongNames {
    private LongNames() {}

    /** The form of at most so many names. */
    static ValueForm<List<String>> form(int most) {
        return ValueForm.list(ValueForm.text(Pods.MAX_LENGTH), most);
    }

    /** The names that are too long; null if there is none. */
    static @Nullable List<String> of(List<String> users) {
        List<String> names = users.stream()
                .map(user -> user.length() > ProcessFields.MAX_NAME_LENGTH ? user : "")
                .toList();
        return names.stream().allMatch(String::isEmpty) ? null : names;
    }

    /** The whole name of the user at this place, given as much of it as the first field has. */
    static String whole(String user, @Nullable List<String> names, int place) {
        return names != null && place < names.size() && names.get(place).startsWith(user) ? names.get(place) : user;
    }
}
