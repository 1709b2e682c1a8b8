package org.corelink.job.queue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.job.local.RunRequest;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.files.StateFile;
import org.jspecify.annotations.Nullable;

/**
 * Passes the leases from and to earlier releases. The file {@code leases} has only what every release reads: the id, user id and
 * start of the process, then the reservation. Anything more goes into {@code lease-details}, which earlier releases leave alone:
 *
 * <pre>4711 1000 86400 boot=BOOT_ID run=4711.86400 parts=MIG-1,MIG-2 last=90000 doubt=</pre>
 *
 * A lease without details is that of a whole GPU, held by the first process of its job. Earlier releases set {@code doubt}
 * if the process only perhaps belonged to the job, and such a lease goes back to the job's first process. One thread.
 */
public final class LeaseFile {
    private static final int MAX_BYTES = 1 << 20;

    private static final String PROCESS = "(?<process>(?<pid>[0-9]{1,10}) (?<uid>[0-9]{1,10}) (?<start>[0-9]{1,18}))";
    private static final String DETAILS = " run=(?<run>[0-9]{1,10}\\.[0-9]{1,18}) parts=(?<parts>[A-Za-z0-9,/-]*)"
            + "(?: last=(?<last>[0-9]{0,12}) doubt=(?<doubt>[0-9]{0,12}))?";

    /** One release wrote the details into this line, and the boot into a first line. */
    private static final Pattern LEASE = Pattern.compile(PROCESS + "(?:" + DETAILS + ")? (?<reservation>[0-9].+)");

    private static final String BOOT_LINE = "boot ";

    /** Later releases can add fields at the end. */
    private static final Pattern DETAIL = Pattern.compile(PROCESS + " boot=(?<boot>\\S*+)" + DETAILS + "(?: .*)?");

    private final StateFile leaseFile;
    private final StateFile detailFile;
    private final String boot;

    /** @param boot identifies the current boot of the host; leases of another one are over */
    public LeaseFile(Path data, String boot) {
        leaseFile = new StateFile(
                data.resolve("leases"),
                MAX_BYTES,
                "running jobs will lose their claim on their GPUs after a downgrade");
        detailFile = new StateFile(
                data.resolve("lease-details"),
                MAX_BYTES,
                "after a downgrade, a job's GPUs are released when its first process exits");
        this.boot = boot;
    }

    public List<Lease> load() {
        List<String> lines = new ArrayList<>(leaseFile.read().lines().toList());
        if (!lines.isEmpty()
                && lines.getFirst().startsWith(BOOT_LINE)
                && !lines.removeFirst().equals(BOOT_LINE + boot)) {
            return List.of();
        }
        Map<String, Matcher> details = details();
        List<Lease> leases = new ArrayList<>();
        int damaged = 0;
        for (String line : lines) {
            Matcher fields = LEASE.matcher(line);
            Matcher detail =
                    fields.matches() && fields.group("run") == null ? details.get(fields.group("process")) : null;
            Optional<Lease> lease =
                    fields.hasMatch() ? read(fields, Objects.requireNonNullElse(detail, fields)) : Optional.empty();
            if (lease.isEmpty()) {
                damaged++;
            } else if (detail == null || detail.group("boot").equals(boot)) {
                leases.add(lease.get());
            }
        }
        leaseFile.reportDamage(damaged);
        return leases;
    }

    /** By process. */
    private Map<String, Matcher> details() {
        List<Matcher> lines = detailFile.read().lines().map(DETAIL::matcher).toList();
        Map<String, Matcher> details = new HashMap<>();
        lines.stream().filter(Matcher::matches).forEach(line -> details.put(line.group("process"), line));
        detailFile.reportDamage(lines.size() - details.size());
        return details;
    }

    private static Optional<Lease> read(Matcher fields, Matcher details) {
        RunningProcess process = new RunningProcess(
                Long.parseLong(fields.group("pid")),
                Long.parseLong(fields.group("uid")),
                Long.parseLong(fields.group("start")));
        String run = Objects.requireNonNullElse(details.group("run"), RunRequest.run(process));
        String[] first = run.split("\\.", 2);
        RunningProcess holder = time(details.group("doubt")) == null
                ? process
                : new RunningProcess(Long.parseLong(first[0]), process.uid(), Long.parseLong(first[1]));
        List<String> parts = Arrays.stream(
                        Objects.requireNonNullElse(details.group("parts"), "").split(",", -1))
                .filter(part -> !part.isEmpty())
                .toList();
        return ReservationText.read(fields.group("reservation")).reservations().stream()
                .findFirst()
                .map(reservation -> new Lease(
                        holder,
                        run,
                        parts,
                        reservation.end() == null ? null : time(details.group("last")),
                        reservation.asJob()));
    }

    /** A crash between the two writes only costs a lease its details. Returns whether both have succeeded. */
    public boolean store(List<Lease> leases) {
        boolean hasDetails =
                detailFile.write(leases.stream().map(this::detailLine).collect(Collectors.joining()));
        return leaseFile.write(leases.stream()
                        .map(lease -> process(lease) + " " + ReservationText.write(List.of(lease.reservation())))
                        .collect(Collectors.joining()))
                && hasDetails;
    }

    private String detailLine(Lease lease) {
        return process(lease) + " boot=" + boot + " run=" + lease.run() + " parts=" + String.join(",", lease.parts())
                + " last=" + seconds(lease.last()) + " doubt=\n";
    }

    private static String process(Lease lease) {
        RunningProcess process = lease.process();
        return process.pid() + " " + process.uid() + " " + process.start();
    }

    private static String seconds(@Nullable Duration time) {
        return time == null ? "" : Long.toString(time.toSeconds());
    }

    private static @Nullable Duration time(@Nullable String seconds) {
        return seconds == null || seconds.isEmpty() ? null : Duration.ofSeconds(Long.parseLong(seconds));
    }
}
