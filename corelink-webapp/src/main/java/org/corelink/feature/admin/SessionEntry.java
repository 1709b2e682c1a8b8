package org.corelink.feature.admin;

import java.time.Duration;
import java.util.Optional;
import org.corelink.auth.access.Role;
import org.corelink.cluster.Quantity;

/**
 * One session as the manager lists it.
 *
 * @param id names it without opening it
 * @param user who signed in
 * @param role the highest
 * @param address from where; empty if that is unknown
 * @param left until it ends
 * @param idle since the person last did something
 */
public record SessionEntry(String id, String user, Role role, Optional<String> address, Duration left, Duration idle) {
    /** The address without the zeros of IPv6; empty if it is unknown. */
    public String shortAddress() {
        return address.orElse("").replaceFirst("(?:^|:)0(?::0){1,6}(?::|$)", "::");
    }

    /** How long the person has done nothing. */
    public String idleInWords() {
        return Quantity.age(idle.toSeconds());
    }
}
