package org.corelink.node;

import java.util.List;
import org.corelink.node.Section.Sections;
import org.corelink.node.alert.AlertReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.system.SystemReading;
import org.corelink.node.usage.FailedProcess;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.UserUsage;
import org.jspecify.annotations.Nullable;

/**
 * Readings of a node besides its GPUs that CoreLink 0.01.x does not publish.
 *
 * @param links of the interfaces that the cluster uses, by name
 * @param clockSource source of the clock's drift, or why there is none; empty if unknown
 * @param system the node as a whole, its disk and CoreLink's own process
 * @param gpuSource who was asked for the GPUs, why, and what went wrong last
 * @param ages how old all that was when it was published, the GPUs too
 * @param gossip problems that only the node itself can see
 * @param unknownFields number of fields that only a newer version knows
 * @param usage GPU time of each user, the highest first; null if it is not published
 * @param reservations of its GPUs
 * @param alerts what the alerts of the cluster need
 * @param hours GPU-hours by days
 * @param failures programs on its GPUs that have failed in the last minutes
 * @param sections what features publish
 * @param isPartial whether values that follow in parts have not all arrived yet
 */
public record HostReading(
        List<NetworkLink> links,
        String clockSource,
        SystemReading system,
        GpuSample.Origin gpuSource,
        ReadingAges ages,
        GossipReading gossip,
        int unknownFields,
        @Nullable List<UserUsage> usage,
        ReservationReading reservations,
        AlertReading alerts,
        HoursReading hours,
        List<FailedProcess> failures,
        Sections sections,
        boolean isPartial) {
    public static final HostReading UNKNOWN =
            of(List.of(), "", SystemReading.UNKNOWN, GpuSample.Origin.UNKNOWN, ReadingAges.UNKNOWN);

    public HostReading {
        links = List.copyOf(links);
        failures = List.copyOf(failures);
        usage = usage == null ? null : List.copyOf(usage);
    }

    /** The readings of the sampler, without those of the console. */
    public static HostReading of(
            List<NetworkLink> links,
            String clockSource,
            SystemReading system,
            GpuSample.Origin gpuSource,
            ReadingAges ages) {
        return new HostReading(
                links,
                clockSource,
                system,
                gpuSource,
                ages,
                GossipReading.UNKNOWN,
                0,
                null,
                ReservationReading.NONE,
                AlertReading.NONE,
                HoursReading.NONE,
                List.of(),
                Sections.NONE,
                false);
    }

    /** The same readings with this GPU time; null if it is not published. */
    public HostReading withUsage(@Nullable List<UserUsage> time) {
        return with(system, gossip, time, reservations, alerts, hours, failures, sections);
    }

    public HostReading with(SystemReading others) {
        return with(others, gossip, usage, reservations, alerts, hours, failures, sections);
    }

    public HostReading with(GossipReading others) {
        return with(system, others, usage, reservations, alerts, hours, failures, sections);
    }

    public HostReading with(ReservationReading others) {
        return with(system, gossip, usage, others, alerts, hours, failures, sections);
    }

    public HostReading with(AlertReading others) {
        return with(system, gossip, usage, reservations, others, hours, failures, sections);
    }

    public HostReading with(HoursReading others) {
        return with(system, gossip, usage, reservations, alerts, others, failures, sections);
    }

    public HostReading withFailures(List<FailedProcess> others) {
        return with(system, gossip, usage, reservations, alerts, hours, others, sections);
    }

    /** The same readings with this data of a feature. */
    public <T> HostReading with(Section<T> section, T data) {
        return with(system, gossip, usage, reservations, alerts, hours, failures, sections.with(section, data));
    }

    /** The same readings of the sampler with these of the console. */
    private HostReading with(
            SystemReading newSystem,
            GossipReading newGossip,
            @Nullable List<UserUsage> newUsage,
            ReservationReading newReservations,
            AlertReading newAlerts,
            HoursReading newHours,
            List<FailedProcess> newFailures,
            Sections newSections) {
        return new HostReading(
                links,
                clockSource,
                newSystem,
                gpuSource,
                ages,
                newGossip,
                unknownFields,
                newUsage,
                newReservations,
                newAlerts,
                newHours,
                newFailures,
                newSections,
                isPartial);
    }
}
