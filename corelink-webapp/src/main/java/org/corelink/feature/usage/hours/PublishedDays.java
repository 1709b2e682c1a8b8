package org.corelink.feature.usage.hours;

import java.util.List;
import org.corelink.node.usage.EnergyDays;
import org.corelink.node.usage.UserDays;

/**
 * The GPU time and energy of the last days of a node.
 *
 * @param users GPU time: first the sum of all users, then each user
 * @param energy first that of GPUs without a user, then of each user; empty if the power of the GPUs is unknown
 */
public record PublishedDays(List<UserDays> users, List<EnergyDays> energy) {
    public static final PublishedDays NONE = new PublishedDays(List.of(), List.of());

    public PublishedDays {
        users = List.copyOf(users);
        energy = List.copyOf(energy);
    }
}
