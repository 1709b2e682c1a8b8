package org.corelink.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.corelink.gossip.RejectReason;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.MachineReading.Port;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.usage.ExitReason;
import org.jspecify.annotations.Nullable;

/** The facts of a problem or an event. Code decides by these; sentences are made from them last, and never read back. */
public sealed interface Detail {
    Detail NONE = new None();

    /** The kind of problem or event says it all. */
    record None() implements Detail {}

    /** Text without known facts, such as a reason from the gossip library. It's shown as it is. */
    record Text(String text) implements Detail {}

    /** No GPU of the node responds. The message is the node's, and can be empty. */
    record DriverFault(String message) implements Detail {}

    /** A GPU reports an error. The message is the driver's, and empty if the GPU just has no metrics. */
    record GpuFault(String message) implements Detail {}

    /** The driver no longer lists a GPU. The message is the node's, and can be empty. */
    record GpuMissing(String message) implements Detail {}

    /** The recovery action that the driver recommends. */
    record Recovery(Action action) implements Detail {
        public enum Action {
            REBOOT,
            RESET,
            DRAIN_PEERS
        }
    }

    record Xid(int xid) implements Detail {}

    /** New uncorrectable errors in GPU memory. */
    record EccErrors(int count) implements Detail {}

    record Temperature(@Nullable Integer celsius, boolean throttled) implements Detail {}

    record Throttling(List<ThrottleReason> reasons) implements Detail {
        public Throttling {
            reasons = List.copyOf(reasons);
        }
    }

    /** Processes that have a GPU open, and that the driver doesn't list. */
    record UnlistedProcesses(int count) implements Detail {}

    /** A disk that is low on space. The mount point is empty if the node doesn't publish it. */
    record DiskSpace(String mount, int freePercent) implements Detail {}

    record Inodes(String mount, int freePercent) implements Detail {}

    record HungMounts(List<HangingMount> mounts) implements Detail {
        public HungMounts {
            mounts = List.copyOf(mounts);
        }
    }

    /** The mount points of file systems that are read-only or missing. */
    record MountPoints(List<String> mounts) implements Detail {
        public MountPoints {
            mounts = List.copyOf(mounts);
        }
    }

    /** A GPU with fewer PCIe lanes or NVLinks than it should have. */
    record NarrowLink(int count, int expected) implements Detail {}

    /** A GPU under load whose SM clock is far below that of its equals. */
    record SlowClock(int mhz, int expectedMhz) implements Detail {}

    /** The same for its PCIe generation. */
    record SlowPcie(int generation, int expectedGeneration) implements Detail {}

    record SlowPorts(List<SlowPort> ports) implements Detail {
        public SlowPorts {
            ports = List.copyOf(ports);
        }
    }

    /** A network port below its best speed. At 0 Mbit/s it has no link, and its best speed is 0 if unknown. */
    record SlowPort(String name, int mbit, int bestMbit) {
        public static SlowPort of(Port port) {
            return new SlowPort(port.name(), port.mbit(), port.bestMbit());
        }
    }

    /** Updated packages that need a reboot, and how many more there are. */
    record Updates(List<String> packages, int more) implements Detail {
        public Updates {
            packages = List.copyOf(packages);
        }
    }

    record CpuOffload(String model, int cpuPercent) implements Detail {}

    /** A node on which Slurm starts no jobs, with its name, state and reason there. */
    record SlurmState(String node, String state, String reason) implements Detail {}

    /** Whole days until the certificate expires; negative once it has. */
    record Certificate(long days) implements Detail {}

    /** The node's clock minus NTP time. */
    record ClockOffset(double seconds) implements Detail {}

    /**
     * A GPU that differs from others of its type.
     *
     * @param value with its unit
     * @param others number of GPUs with the usual value
     */
    record Outlier(Metric metric, String value, String usual, int others) implements Detail {
        public enum Metric {
            LOAD_TEMPERATURE,
            IDLE_TEMPERATURE,
            IDLE_POWER
        }
    }

    /** A reboot without a clean shutdown. */
    record Reboot(PreviousBoot cause) implements Detail {}

    /**
     * A node that went offline without shutting down.
     *
     * @param power of its GPUs in the last minute; null if unknown
     * @param kernelError the last one in that minute; empty if there was none, null if the node doesn't publish them
     * @param neighbors null if there are none to compare with
     * @param isolated whether this node saw no other node at all
     * @param comeback null until it's online again
     */
    record Outage(
            Symptom symptom,
            @Nullable Power power,
            @Nullable String kernelError,
            @Nullable Neighbors neighbors,
            boolean isolated,
            @Nullable Comeback comeback)
            implements Detail {
        public enum Symptom {
            NO_RESPONSE,
            /** The node responded, but CoreLink's port was closed. */
            PORT_CLOSED,
            PLANNED_REBOOT
        }

        /** The total power of all GPUs, which was {@code fromWatts} before that of {@code risenGpus} jumped. */
        public record Power(List<Integer> risenGpus, int fromWatts, int watts) {
            public Power {
                risenGpus = List.copyOf(risenGpus);
            }
        }

        /** Nodes that went offline at the same time, or stayed online. The label that they share with it can be empty. */
        public record Neighbors(List<String> names, int more, String label, boolean offline) {
            public Neighbors {
                names = List.copyOf(names);
            }
        }

        /**
         * What the node reports once it's back.
         *
         * @param time null if unknown
         * @param rebooted null if unknown
         * @param cause of its reboot
         */
        public record Comeback(
                @Nullable Instant time, @Nullable Boolean rebooted, PreviousBoot cause) {}

        public Outage with(Comeback other) {
            return new Outage(symptom, power, kernelError, neighbors, isolated, other);
        }
    }

    /**
     * A job whose GPUs wait for each other.
     *
     * @param cause what's wrong on the GPU or node that the problem names
     */
    record StalledJob(String user, String program, int waitingGpus, int totalGpus, Detail cause) implements Detail {}

    record FailedJob(String user, String program, Duration runtime, Detail cause) implements Detail {}

    /** A job on a GPU that {@code corelink run} didn't give to it. */
    record StrayJob(String user, String program) implements Detail {}

    /** The users whose jobs keep failing on a GPU. */
    record FailingJobs(List<String> users) implements Detail {
        public FailingJobs {
            users = List.copyOf(users);
        }
    }

    /** A cause of a stalled or failed job: one of its processes exited. The reason is null if unknown. */
    record ProcessExit(@Nullable ExitReason reason) implements Detail {}

    /** A cause of a stalled job: one of its nodes is offline. */
    record NodeOffline() implements Detail {}

    /** A cause of a stalled job: one of its GPUs has been idle for half an hour. */
    record IdleGpu() implements Detail {}

    /** A cause of a stalled job: one of its GPUs has the problem with this key. */
    record GpuProblem(String key, Detail detail, List<Detail> errors) implements Detail {
        public GpuProblem {
            errors = List.copyOf(errors);
        }
    }

    record RejectedPackets(RejectReason reason) implements Detail {}

    /** An admin removed the node from the list. */
    record RemovedByAdmin() implements Detail {}
}
