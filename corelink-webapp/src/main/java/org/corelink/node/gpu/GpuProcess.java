package org.corelink.node.gpu;

import org.corelink.node.launcher.JobIdentity;
import org.corelink.node.launcher.Launcher;
import org.corelink.node.launcher.ProgramName;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessUser;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.jspecify.annotations.Nullable;

/**
 * One process on a GPU. It does not travel in the open format, and nowhere with its command line.
 *
 * @param pid as the driver reports it
 * @param type what it uses the GPU for
 * @param memoryMiB memory of the GPU that it uses, MiB, or null
 * @param owner who it is
 * @param reportedKind what its node has decided; null if that says no more than {@link #kind} assumes anyway
 */
public record GpuProcess(
        long pid,
        Type type,
        @Nullable Integer memoryMiB,
        Owner owner,
        @Nullable ProcessKind reportedKind) {
    /** Most processes of one GPU that are kept: those with the lowest ids. */
    public static final int MAX_PROCESSES = 256;

    /** A process that its node hasn't classified. */
    public GpuProcess(long pid, Type type, @Nullable Integer memoryMiB, Owner owner) {
        this(pid, type, memoryMiB, owner, null);
    }

    public ProcessKind kind() {
        return reportedKind == null ? KnownPrograms.assume(type, owner.program()) : reportedKind;
    }

    public boolean isJob() {
        return kind() == ProcessKind.JOB;
    }

    /** The same process with this kind. An ordinary job needs no space for it in a payload. */
    public GpuProcess with(ProcessKind kind) {
        boolean isObvious =
                kind == ProcessKind.JOB && type != Type.GRAPHICS && KnownPrograms.assume(type, owner.program()) == kind;
        return new GpuProcess(pid, type, memoryMiB, owner, isObvious ? null : kind);
    }

    public GpuProcess with(Owner other) {
        return new GpuProcess(pid, type, memoryMiB, other, reportedKind);
    }

    public enum Type {
        COMPUTE,
        GRAPHICS,
        COMPUTE_AND_GRAPHICS,
        /** Computing through the multi-process service. */
        MPS
    }

    /**
     * Who a process is; null is unknown.
     *
     * @param user name of the account, or its number where it has no name here
     * @param program the name of its job, such as the user's script: see {@link JobIdentity}
     * @param command its command line, at most {@value #MAX_COMMAND_LENGTH} characters; only the program if the process
     *     runs on another node
     * @param container the first 12 digits of the id of the container that it runs in
     * @param startMinutes uptime of the node when it started, in minutes: comparing it needs no clock
     * @param running the process for the kernel; known on its own node only
     * @param evidence how the user was found. Other nodes only publish whether it is a guess
     * @param run number that all processes of a run have, also on other nodes: see {@code RunNumber}; null if unknown
     * @param launcher of its job; known on its own node only
     */
    public record Owner(
            @Nullable String user,
            @Nullable String program,
            @Nullable String command,
            @Nullable String container,
            @Nullable Long startMinutes,
            @Nullable RunningProcess running,
            @Nullable Evidence evidence,
            @Nullable Long run,
            @Nullable Launcher launcher) {
        /** Longest command line that is kept, in characters. */
        public static final int MAX_COMMAND_LENGTH = 120;

        /** Highest number of a run. */
        public static final long MAX_RUN = 0xFFFF_FFFFL;

        /** Nothing is known: the process is not visible from here. */
        public static final Owner UNKNOWN = new Owner(null, null, null, null, null);

        /** The process has ended, but the driver still lists it. Other nodes recognize it by this text. */
        public static final Owner ENDED = ofProgram(null, "ended, memory not freed", null);

        /** An owner whose launcher is unknown. */
        public Owner(
                @Nullable String user,
                @Nullable String program,
                @Nullable String command,
                @Nullable String container,
                @Nullable Long startMinutes,
                @Nullable RunningProcess running,
                @Nullable Evidence evidence,
                @Nullable Long run) {
            this(user, program, command, container, startMinutes, running, evidence, run, null);
        }

        /** An owner of a process that may run on another node. */
        public Owner(
                @Nullable String user,
                @Nullable String program,
                @Nullable String command,
                @Nullable String container,
                @Nullable Long startMinutes) {
            this(user, program, command, container, startMinutes, null, null, null);
        }

        /** An owner whose program is part of the command line, and whose start is unknown. */
        public Owner(@Nullable String user, @Nullable String command, @Nullable String container) {
            this(user, command == null ? null : ProgramName.ofLine(command), command, container, null);
        }

        /** An owner of whose command line only the program is known. */
        public static Owner ofProgram(@Nullable String user, @Nullable String program, @Nullable Long startMinutes) {
            return new Owner(user, program, program, null, startMinutes);
        }

        /** With a command where none is known. */
        public Owner orCommand(@Nullable String other) {
            return command != null || other == null
                    ? this
                    : new Owner(
                            user,
                            ProgramName.ofLine(other),
                            other,
                            container,
                            startMinutes,
                            running,
                            evidence,
                            run,
                            launcher);
        }

        /** The same process with this user. */
        public Owner of(ProcessUser found) {
            return new Owner(
                    found.name(), program, command, container, startMinutes, running, found.evidence(), run, launcher);
        }

        /** Whether the process can belong to another account than {@link #user}. */
        public boolean isGuess() {
            return evidence != null && evidence.isGuess();
        }

        /** The same process as part of this run. */
        public Owner withRun(@Nullable Long number) {
            return new Owner(user, program, command, container, startMinutes, running, evidence, number, launcher);
        }

        public Owner withProgram(@Nullable String name) {
            return new Owner(user, name, command, container, startMinutes, running, evidence, run, launcher);
        }
    }
}
