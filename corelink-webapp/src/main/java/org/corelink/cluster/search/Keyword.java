package org.corelink.cluster.search;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.Row;
import org.corelink.cluster.health.Level;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Availability.State;
import org.corelink.node.usage.FailedProcess;
import org.corelink.shared.EnumWords;

/** A word that stands for a condition, and other words for the same. In quotes, it is text like any other. */
@SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
enum Keyword {
    /** The GPU is free. */
    FREE("available", "unused", "unallocated", "vacant", "frei", "freie"),
    /** A process holds memory on the GPU and does not use it. */
    IDLE,
    /** The GPU is hot or throttled by heat. */
    HOT("overheating", "overheated"),
    /** A process of the user runs on the GPU, or the GPU is reserved for the user. */
    MINE("me", "my"),
    /** The GPU or its node needs attention. */
    PROBLEM("problems"),
    /** A program stands still, and this GPU or its node may stop it. */
    STALLED("stuck"),
    /** Commands wait for free GPUs of the node. */
    WAITING,
    /** The GPU is reserved. */
    RESERVED,
    /** The GPU works, and is in use. */
    BUSY,
    /** It is unknown whether the GPU of an online node could be used. */
    UNKNOWN,
    /** The GPU, or the driver of its node, does not work. */
    LOST("broken", "faulty", "dead"),
    /** The node is down. */
    DOWN,
    /** The node is not online. */
    OFFLINE("unreachable"),
    // The following are only reached through Synonyms, so that their words still find names.
    /** The GPU is in use, reserved or allocated to a job. */
    ALLOCATED,
    /** The node is online, and the GPU needs no attention. */
    HEALTHY,
    CRITICAL,
    WARNING,
    /** Heat or the power supply slows the GPU down. */
    THROTTLED,
    /** A job on the GPU has just run out of memory. */
    OOM,
    /** The GPU doesn't work, or a job on it has just failed. */
    FAILED,
    /** The node's cluster traffic is encrypted. */
    ENCRYPTED,
    UNENCRYPTED;

    /** Those that are understood by their own name. */
    static final Set<Keyword> WORDS = Collections.unmodifiableSet(EnumSet.range(FREE, OFFLINE));

    /** Were searched as text before they had a meaning, and still find such names. */
    private static final Set<Keyword> ALSO_TEXT = EnumSet.of(BUSY, UNKNOWN, STALLED, WAITING, LOST, DOWN, OFFLINE);

    /** The state of a GPU or a driver that does not work, in the table of problems. */
    private static final String BROKEN = "broken";

    private final List<String> others;

    Keyword(String... others) {
        this.others = List.of(others);
    }

    static Optional<Keyword> of(String word) {
        return WORDS.stream()
                .filter(keyword ->
                        keyword.word().equalsIgnoreCase(word) || keyword.others.contains(word.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    String word() {
        return EnumWords.of(this);
    }

    boolean matches(Row row, SearchContext context) {
        return applies(row, context)
                || (ALSO_TEXT.contains(this) && TextPlace.of(row, word()).isPresent());
    }

    private boolean applies(Row row, SearchContext context) {
        return switch (this) {
            case FREE -> row.isFree();
            case IDLE -> row.isCurrent() && row.isIdle();
            case HOT -> has("hot", row);
            case LOST -> has(BROKEN, row);
            case STALLED -> row.problems().anyMatch(problem -> problem.kind() == ProblemKind.RUN_STALLED);
            case WAITING -> row.isCurrent() && isAwaited(row);
            case BUSY -> row.is(State.BUSY) && !has(BROKEN, row) && !row.isKept();
            case UNKNOWN -> row.isCurrent() && row.is(State.UNKNOWN);
            case DOWN -> row.node().membership() == MemberState.DOWN;
            case OFFLINE -> !row.isCurrent();
            case ALLOCATED -> row.is(State.BUSY);
            case HEALTHY -> row.isCurrent() && row.problems().findAny().isEmpty();
            case CRITICAL -> row.problems().anyMatch(problem -> problem.level() == Level.BAD);
            case WARNING -> row.problems().anyMatch(problem -> problem.level() != Level.BAD);
            case THROTTLED ->
                row.problems()
                        .anyMatch(problem ->
                                problem.kind() == ProblemKind.HEAT || problem.kind() == ProblemKind.THROTTLED);
            case OOM -> failures(row).anyMatch(FailedProcess::isOutOfMemory);
            case FAILED -> has(BROKEN, row) || failures(row).findAny().isPresent();
            case ENCRYPTED -> row.node().encrypted();
            case UNENCRYPTED -> !row.node().encrypted();
            case MINE -> context.user() != null && isOf(context.user(), row);
            case PROBLEM -> row.problems().findAny().isPresent();
            case RESERVED ->
                !row.reservations().isEmpty()
                        || row.availability()
                                .filter(found -> found.has(Reason.JOB) || found.has(Reason.RESERVED))
                                .isPresent();
        };
    }

    private static boolean has(String state, Row row) {
        return row.problems().anyMatch(problem -> problem.kind().state().equals(state));
    }

    /** The jobs that have failed on the GPU in the last minutes. */
    private static Stream<FailedProcess> failures(Row row) {
        return row.node().state().host().failures().stream()
                .filter(failure -> row.isCurrent()
                        && row.gpu() != null
                        && failure.gpus().contains(row.gpu().index()));
    }

    private static boolean isAwaited(Row row) {
        Double commands = row.node().state().value(NodeMetric.WAITING);
        return commands != null && commands > 0;
    }

    /** Whether a process of the user runs on the GPU, or it is reserved for the user. */
    private static boolean isOf(String user, Row row) {
        return row.users().contains(user) || row.holders().contains(user);
    }

    /** The columns whose changes change the result. */
    Set<Column> columns() {
        return switch (this) {
            case FREE -> Set.of(Column.FREE);
            case IDLE -> Set.of(Column.UTILIZATION);
            case HOT, PROBLEM, LOST, STALLED, HEALTHY, CRITICAL, WARNING, THROTTLED -> Set.of(Column.TROUBLE);
            case BUSY, UNKNOWN, OOM -> Set.of(Column.USER);
            case FAILED -> Set.of(Column.TROUBLE, Column.USER);
            case DOWN, OFFLINE, ENCRYPTED, UNENCRYPTED -> Set.of(Column.STATE);
            case MINE, ALLOCATED -> Set.of(Column.USER, Column.RESERVED);
            // The line of a node becomes shorter when a command gets its GPUs.
            case RESERVED, WAITING -> Set.of(Column.RESERVED);
        };
    }
}
