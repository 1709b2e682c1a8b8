package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.QueueOrder;
import org.corelink.job.local.QueueLedger.Job;
import org.corelink.job.queue.FormerQueue;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.Lease;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.queue.QueueClient;
import org.corelink.job.queue.QueueClient.Presence;
import org.corelink.job.queue.QueueEffect;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.queue.QueueEvent;
import org.corelink.job.queue.QueueEvent.Skip.Verdict;
import org.corelink.job.queue.QueueSnapshot;
import org.corelink.job.run.SteppedQueueThread;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.Reservations;
import org.jspecify.annotations.Nullable;

/**
 * One seed's run of the real queue, its write logic, the recorder and the journal, between simulated users, runners and faults. Messages arrive in any order. The
 * runners keep no {@code .started} mark, so the server alone must prevent a second start.
 */
final class QueueSimulation {
    private static final int STEPS = 700;

    /** Submits one job, after the faults. */
    static final String NEWCOMER = "dana";

    private static final int DIVIDED = 2;
    private static final List<Gpu> GPUS = List.of(gpu(0), gpu(1), dividedGpu());
    private static final List<String> USERS = List.of("anna", "ben", "chen");
    /** This user's submissions start their own runner, whose jobs die with it. The other runners are systemd's. */
    private static final String WITHOUT_SYSTEMD = "chen";

    private static final int NO_GPU = -1;
    private static final List<String> DIRECTORIES = List.of("/vision", "/speech");
    private static final List<@Nullable Duration> LIMITS =
            Arrays.asList(Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofHours(48), null);
    private static final JobOptions.MaxRunning MAX_RUNNING = new JobOptions.MaxRunning("p1", 2);
    private static final NodeState NODE = node();

    final QueueLedger ledger = new QueueLedger();

    private final Random random;
    /** How many messages arrive in a step. */
    private final int speed;

    /** Whether most detached jobs have {@code --share}. */
    private final boolean hasSharing;

    /** Whether a reservation and a lost GPU outlast the faults. */
    private final boolean hasLastingObstacles;

    /** Decides which jobs go first; null if none does. The other choices of a seed don't depend on it. */
    private final @Nullable Random urgency;

    /** Decides the time limits and the future reservations; null if there are none. */
    private final @Nullable Random planning;

    /** Decides which jobs belong to their user's sweep with {@code --max-running}; null if none does. */
    private final @Nullable Random limiting;

    private final Consumer<Supplier<String>> trace;
    private final SimulatedHost host = new SimulatedHost();
    private final SimulatedDisk disk;
    private final Set<String> missing = new HashSet<>();
    /** How each client that still waits for a response asks again. */
    private final Map<Object, Runnable> retries = new LinkedHashMap<>();

    private final Map<RunningProcess, Job> waiting = new LinkedHashMap<>();
    private List<Reservation> reserved = List.of();
    private List<Plan> plans = List.of();
    /** Runners of systemd that have died, until it starts them again. */
    private final Set<QueueClient> restarting = new HashSet<>();

    private @Nullable RunningProcess ownRunner;
    private int lostGpu = NO_GPU;
    private boolean isInMaintenance;
    private boolean hasFaults = true;

    // These end with the server.
    private final List<Runnable> messages = new ArrayList<>();
    private final Map<Long, Consumer<Reply>> calls = new HashMap<>();
    private final Set<RunningProcess> watched = new LinkedHashSet<>();
    private JobRecorder recorder;
    private SteppedQueueThread queue;
    private QueueEvent.Sample sample;
    private @Nullable Runnable hungWrite;
    private long lastCall;

    QueueSimulation(long seed, Consumer<Supplier<String>> trace) {
        this.trace = trace;
        random = new Random(seed);
        speed = 1 + Math.floorMod(seed, 3);
        hasSharing = seed % 5 >= 3;
        hasLastingObstacles = seed % 2 == 1;
        urgency = seed % 7 == 6 ? new Random(seed) : null;
        planning = seed % 4 >= 2 ? new Random(seed) : null;
        limiting = seed % 11 >= 8 ? new Random(seed) : null;
        disk = new SimulatedDisk(random);
        startServer();
    }

    static Gpu gpu(int index) {
        return new Gpu(
                GpuInventory.of(index, "H200", PcieLink.UNKNOWN),
                new GpuReading(Map.of(GpuMetric.MEMORY_USED, 0, GpuMetric.MEMORY_TOTAL, 143_000), null, List.of()),
                GpuCondition.WORKING);
    }

    private static Gpu dividedGpu() {
        GpuInventory card = gpu(DIVIDED).inventory();
        List<MigPartition.Instance> parts = IntStream.range(0, 2)
                .mapToObj(i -> new MigPartition.Instance(i, i, 0, 14, 10, 10_000, "MIG-" + i, 0))
                .toList();
        return new Gpu(
                new GpuInventory(
                        DIVIDED,
                        "H200",
                        card.identity(),
                        143_000,
                        card.powerLimits(),
                        card.pcie(),
                        new MigPartition(true, parts),
                        null,
                        null),
                gpu(DIVIDED).reading(),
                GpuCondition.WORKING);
    }

    private static NodeState node() {
        NodeState node = new NodeState("1", false, GPUS, null, 0, 0, null, 0, 0L);
        return node.with(node.host()
                .system()
                .with(new MachineReading(
                        List.of(), List.of(), List.of(), List.of(), new PreviousBoot(PreviousBoot.End.POWER, ""))));
    }

    void run() {
        for (int step = 0; step < STEPS; step++) {
            host.pass(Duration.ofMillis(10));
            act();
            ledger.check(recorder.records(), DIVIDED);
        }
        log("the faults stop");
        hasFaults = false;
        disk.mode = SimulatedDisk.Mode.WORKING;
        missing.clear();
        restarting.clear();
        reserved = hasLastingObstacles ? reserveOne() : List.of();
        // It's far enough from all limits that no job stops fitting while the rest runs.
        plans = hasLastingObstacles ? planOne(Duration.ofHours(6)) : List.of();
        lostGpu = hasLastingObstacles ? random.nextInt(GPUS.size()) : NO_GPU;
        isInMaintenance = false;
        sample();
        settle(80);
        if (hasLastingObstacles) {
            log("GPU " + lostGpu + " stays lost, and " + reserved + " stays, until large jobs can keep GPUs");
            host.pass(Duration.ofMinutes(10));
        }
        if (hasSharing || hasLastingObstacles) {
            submit(null);
            settle(2);
        }
        for (List<Job> running = running(); !running.isEmpty(); running = running()) {
            exit(running.getFirst());
            settle(2);
            List<Job> before = running;
            running().stream().filter(job -> !before.contains(job)).forEach(job -> checkFairness(job, before));
        }
        startServer();
        settle(1);
        ledger.checkEnd(recorder.records(), this::canRun, client -> presence(client) != Presence.GONE);
    }

    /** Only jobs that could have used its GPU compete with one that has started. The order of a user's simultaneous starts is unknown. */
    private void checkFairness(Job started, List<Job> runningBefore) {
        List<Gpu> taken = running().stream()
                .filter(job ->
                        !runningBefore.contains(job) && job.request.user().equals(started.request.user()))
                .flatMap(job -> job.gpus.stream())
                .toList();
        List<GpuRequest> rivals = queue.snapshot().line().get().stream()
                .filter(other -> taken.stream().allMatch(gpu -> isOpenTo(other, gpu)))
                .filter(this::canRun)
                // A job with --max-running may be passed. So may a large one, unless it can keep GPUs.
                .filter(other -> other.count() == 1 ? !job(other.program()).isLimited : canKeepGpus(other))
                .toList();
        ledger.checkTurn(started, rivals);
        if (runningBefore.stream().anyMatch(other -> other.process != null && other.gpus.equals(started.gpus))) {
            ledger.checkJoin(started, rivals);
        }
    }

    private boolean canKeepGpus(GpuRequest request) {
        return host.now().uptime().minus(request.since()).toMinutes() >= 10
                || request.client().isCommand();
    }

    /** Whether an idle node has enough whole GPUs or enough MIG instances for it. */
    private boolean canRun(GpuRequest request) {
        List<Gpu> open = GPUS.stream()
                .filter(gpu -> isOpenTo(request, gpu))
                .flatMap(gpu -> gpu.parts().stream())
                .toList();
        long instances = open.stream().filter(Gpu::isPart).count();
        return Math.max(instances, open.size() - instances) >= request.count();
    }

    private boolean runsIntoFirm(GpuRequest request, Gpu gpu) {
        Duration limit = job(request.program()).timeLimit;
        Instant now = host.now().time();
        Instant end = now.plus(limit == null ? Duration.ofHours(12) : limit.plusMinutes(2));
        return plans.stream()
                .anyMatch(plan -> plan.isFirm()
                        && plan.gpus().contains(gpu.index())
                        && !plan.user().equals(request.user())
                        && plan.start().isBefore(end)
                        && plan.end().isAfter(now));
    }

    private boolean isOpenTo(GpuRequest request, Gpu gpu) {
        String user = request.user();
        return gpu.index() != lostGpu
                && !runsIntoFirm(request, gpu)
                && reserved.stream()
                        .allMatch(
                                each -> each.user().equals(user) || !each.gpus().contains(gpu.index()));
    }

    private void act() {
        int choice = random.nextInt(100);
        if (choice < 60 && !messages.isEmpty()) {
            for (int count = 0; count < speed && !messages.isEmpty(); count++) {
                messages.remove(random.nextInt(messages.size())).run();
                ledger.check(recorder.records(), DIVIDED);
            }
        } else if (choice < 74) {
            tick();
        } else if (choice < 82) {
            submit(null);
        } else if (choice < 89) {
            pick(running()).ifPresent(this::exit);
        } else if (choice < 91) {
            cancel();
        } else if (choice < 93) {
            // As from two terminals.
            pick(ledger.select(job -> job.number != 0
                            && job.process == null
                            && !job.request.client().isCommand()))
                    .ifPresent(job -> List.of(job, job).forEach(this::submit));
        } else {
            injectFault();
        }
    }

    private void injectFault() {
        switch (random.nextInt(19)) {
            case 0, 1, 2 -> startServer();
            case 3 -> reboot();
            case 4 ->
                host.clockError =
                        Duration.ofHours(pick(List.of(0, 0, -2, 2, -960, 960)).orElseThrow());
            case 5 -> isInMaintenance = random.nextInt(4) == 0;
            case 6 -> {
                reserved = reserveOne();
                plans = planOne(Duration.ofMinutes(40));
            }
            case 7 ->
                pick(DIRECTORIES)
                        .filter(directory -> !missing.remove(directory))
                        .ifPresent(missing::add);
            case 8 -> pick(List.copyOf(waiting.keySet())).ifPresent(this::interrupt);
            case 9, 10, 11 ->
                disk.mode = pick(List.of(SimulatedDisk.Mode.values())).orElseThrow();
            case 12 -> killOwnRunner();
            case 13 -> restarting.add(QueueClient.runner(random.nextInt(USERS.size()), null));
            case 14 -> lostGpu = lostGpu == NO_GPU ? random.nextInt(GPUS.size()) : NO_GPU;
            default -> disk.mode = SimulatedDisk.Mode.WORKING;
        }
        log("disk " + disk.mode + ", clock off by " + host.clockError + ", missing " + missing + ", maintenance "
                + isInMaintenance + ", lost GPU " + lostGpu);
        sample();
    }

    private List<Reservation> reserveOne() {
        return List.of(new Reservation(
                List.of(random.nextInt(GPUS.size())), pick(USERS).orElseThrow(), null, "", null, false));
    }

    private List<Plan> planOne(Duration delay) {
        if (planning == null) {
            return List.of();
        }
        Instant start = host.now().time().plus(delay);
        List<Integer> gpus = List.of(planning.nextInt(GPUS.size()));
        String user = USERS.get(planning.nextInt(USERS.size()));
        return List.of(new Plan(gpus, user, start, start.plus(Duration.ofHours(8)), "", planning.nextInt(4) > 0));
    }

    private void killOwnRunner() {
        if (ownRunner != null) {
            log("runner " + ownRunner.pid() + " is killed");
            ledger.select(job -> ownRunner.equals(job.request.client().process()))
                    .forEach(job -> job.isExcused = true);
            host.kill(ownRunner);
            ownRunner = null;
        }
    }

    private QueueClient runner(String user, long uid) {
        if (!user.equals(WITHOUT_SYSTEMD)) {
            return QueueClient.runner(uid, null);
        }
        if (ownRunner == null) {
            ownRunner = host.spawn(uid);
        }
        return QueueClient.runner(uid, ownRunner);
    }

    private Presence presence(QueueClient client) {
        if (client.process() != null && !host.isRunning(client.process())) {
            return Presence.GONE;
        }
        return restarting.contains(client) ? Presence.DISCONNECTED : Presence.CONNECTED;
    }

    private void interrupt(RunningProcess process) {
        log("process " + process.pid() + " is killed while it waits");
        waiting.get(process).isExcused = true;
        stopWaiting(process);
        host.kill(process);
    }

    private void reboot() {
        log("the power is cut");
        List.copyOf(waiting.keySet()).forEach(this::interrupt);
        ledger.select(retries::containsKey).forEach(job -> job.isExcused = true);
        retries.clear();
        killOwnRunner();
        running().forEach(job -> job.process = null);
        host.reboot();
        startServer();
    }

    private void startServer() {
        log("a new server starts");
        // A write that hung can still reach the disk.
        if (disk.mode == SimulatedDisk.Mode.HUNG && random.nextBoolean()) {
            disk.mode = SimulatedDisk.Mode.WORKING;
            var _ = recorder.write();
        }
        messages.clear();
        calls.clear();
        watched.clear();
        hungWrite = null;
        sample = new QueueEvent.Sample(List.of(), Duration.ZERO, new Reservations(List.of()), List.of(), null, false);
        recorder = new JobRecorder(
                disk, host, () -> new Tick(host.now().time(), host.now().uptime()));
        queue = new SteppedQueueThread(
                new NodeQueue(QueueOrder.FAIR, host.boot(), recorder.numbers(), recorder.records()::find),
                recorder,
                host::now,
                new Server());
        recorder.useQueue(() -> queue.snapshot().holders(), number -> send(new QueueEvent.Finished(number)));
        queue.resume(new FormerQueue(recorder.takeRunJobs(), List.of(), recorder.records(), _ -> _ -> true));
        recorder.update(NODE);
        messages.addAll(retries.values());
    }

    private void settle(int seconds) {
        for (int second = 0; second < seconds; second++) {
            tick();
            while (!messages.isEmpty()) {
                messages.removeFirst().run();
                ledger.check(recorder.records(), DIVIDED);
            }
        }
    }

    private void tick() {
        host.pass(Duration.ofSeconds(1));
        recorder.update(NODE);
        sample();
        if (hungWrite != null) {
            messages.add(hungWrite);
            hungWrite = null;
        }
        queue.tick();
        noticeExits();
        queue.snapshot().clients().values().stream()
                .sorted(Comparator.comparing(known -> known.client().toString()))
                .forEach(known -> {
                    Presence presence = presence(known.client());
                    // A command connects by submitting its job again.
                    boolean isNoticed =
                            presence == Presence.GONE || !known.client().isCommand();
                    if (isNoticed && presence != known.presence()) {
                        apply(new QueueEvent.Contact(known.client(), presence, ""));
                    }
                });
        if (random.nextInt(15) == 0) {
            restarting.clear();
        }
    }

    private void sample() {
        host.pass(Duration.ofMillis(1));
        List<Gpu> gpus = new ArrayList<>(isInMaintenance ? NODE.drained().gpus() : GPUS);
        if (lostGpu != NO_GPU) {
            Gpu gpu = gpus.get(lostGpu);
            gpus.set(lostGpu, new Gpu(gpu.inventory(), gpu.reading(), GpuCondition.error(GpuCondition.LOST)));
        }
        sample = new QueueEvent.Sample(gpus, host.now().uptime(), new Reservations(reserved), plans, null, true);
        queue.refresh();
    }

    private void noticeExits() {
        watched.stream()
                .filter(process -> !host.isRunning(process))
                .map(QueueEvent.Exit::new)
                .forEach(this::send);
        watched.removeIf(process -> !host.isRunning(process));
    }

    /** Some leave a process in the background. */
    private void exit(Job job) {
        host.kill(job.process);
        job.process = hasFaults && random.nextInt(6) == 0 ? host.spawn(job.process.uid()) : null;
        log(job.name + (job.process == null ? " exits" : " goes on in the background"));
        noticeExits();
    }

    private void submit(@Nullable Job original) {
        String user = !hasFaults ? NEWCOMER : original == null ? pick(USERS).orElseThrow() : original.request.user();
        long uid = hasFaults ? USERS.indexOf(user) : USERS.size();
        QueueClient client =
                original == null && random.nextInt(4) == 0 ? QueueClient.command(host.spawn(uid)) : runner(user, uid);
        Job job = new Job(
                new GpuRequest(
                        client,
                        user,
                        "job" + ledger.jobs.size(),
                        random.nextInt(8) == 0 ? 2 : 1,
                        _ -> true,
                        null,
                        host.now().uptime(),
                        null),
                pick(DIRECTORIES).orElseThrow());
        ledger.jobs.add(job);
        job.original = original;
        job.timeLimit = planning == null ? null : LIMITS.get(planning.nextInt(LIMITS.size()));
        job.first = urgency != null && urgency.nextInt(4) == 0 ? ledger.jobs.size() : 0;
        job.share = hasSharing && hasFaults && !client.isCommand() && job.request.count() == 1
                ? pick(List.of(1, 2, 3, 3, 3, 3)).orElseThrow()
                : 1;
        job.isLimited = limiting != null && !client.isCommand() && limiting.nextInt(4) > 0;
        boolean waits = original != null || random.nextInt(10) > 0;
        QueueEvent.Replaced replaced = original == null
                ? null
                : new QueueEvent.Replaced(
                        original.number,
                        recorder.records().find(original.number).isQueued(),
                        true);
        if (client.isCommand()) {
            waiting.put(client.process(), job);
        } else if (original != null) {
            original.isExcused = true;
        }
        ask(client.isCommand() ? client.process() : job, () -> sendSubmission(job, waits, replaced));
    }

    private void sendSubmission(Job job, boolean waits, QueueEvent.@Nullable Replaced replaced) {
        GpuRequest request = job.request;
        boolean isCommand = request.client().isCommand();
        Consumer<Reply> onReply = reply -> {
            retries.remove(job);
            if (reply.outcome() == Outcome.DONE && !isCommand) {
                job.number = reply.numbers().getFirst();
                Optional.ofNullable(job.original)
                        .filter(_ -> replaced.isQueued())
                        .ifPresent(ledger::onCancelled);
            } else if (reply.outcome() != Outcome.DONE) {
                job.isExcused = true;
                job.isDiscarded = reply.numbers().isEmpty() && !job.hasStarted;
                Optional.ofNullable(request.client().process())
                        .filter(waiting::containsKey)
                        .ifPresent(this::interrupt);
            }
        };
        Optional<Reply> earlier =
                NodeQueue.repeatReply(recorder.records(), request.user(), job.file(), replaced != null);
        if (earlier.isPresent()) {
            onReply.accept(earlier.get());
            return;
        }
        long old = replaced == null ? 0 : replaced.number();
        RunningProcess runner = request.client().process();
        JobLabels labels = JobLabels.of(
                        isCommand ? JobLabels.Starter.RUN : JobLabels.Starter.DETACHED,
                        request.user(),
                        job.name,
                        "",
                        request.count())
                .with(new JobOptions(job.timeLimit, job.share, job.first).with(job.isLimited ? MAX_RUNNING : null));
        calls.put(++lastCall, onReply);
        apply(new QueueEvent.Submit(
                lastCall,
                request,
                isCommand
                        ? labels
                        : labels.with(new JobLabels.Stored("", runner == null, old == 0 ? "" : "ws1/" + old, "", "")),
                new JobCommand("python", job.directory, "").withFile(job.file()),
                isCommand ? null : new StoredRequest(request.client().uid(), runner, "", null, "", "", "", old),
                waits,
                replaced));
    }

    private void cancel() {
        Map<Long, Job> named = new LinkedHashMap<>();
        recorder.records()
                .select(record -> !record.isOver() && random.nextInt(6) == 0)
                .forEach(
                        record -> named.put(record.number(), job(record.labels().name())));
        named.values().forEach(job -> job.isExcused = true);
        calls.put(
                ++lastCall,
                reply -> reply.numbers().stream()
                        .filter(_ -> reply.outcome() == Outcome.DONE)
                        .map(named::get)
                        .forEach(ledger::onCancelled));
        send(new QueueEvent.Cancel(lastCall, named.keySet()));
    }

    private void onOffer(QueueEffect.Offer offer) {
        QueueClient client = offer.client();
        if (client.isCommand()) {
            apply(new QueueEvent.Claim(offer.number(), "", client.process(), null, false));
            return;
        }
        if (presence(client) != Presence.CONNECTED) {
            return;
        }
        Job job = job(offer.file().substring(offer.file().lastIndexOf('/') + 1));
        if (job.isDiscarded || missing.contains(job.directory)) {
            send(new QueueEvent.Skip(
                    offer.number(),
                    offer.file(),
                    client.uid(),
                    job.isDiscarded ? Verdict.DISCARDED : offer.mayWait() ? Verdict.LATER : Verdict.FAILED,
                    ""));
        } else if (!isLost()) {
            RunningProcess process = host.spawn(client.uid());
            waiting.put(process, job);
            ask(process, () -> apply(new QueueEvent.Claim(offer.number(), offer.file(), process, null, false)));
        }
    }

    /** The process gets a response, or misses it and asks again. {@code start} is null for a refusal. */
    private void respond(RunningProcess process, QueueEffect.@Nullable Start start) {
        Job job = waiting.get(process);
        if (job != null && isLost()) {
            log("process " + process.pid() + " misses its response");
            messages.add(retries.get(process));
        } else if (job != null) {
            stopWaiting(process);
            if (start == null) {
                host.kill(process);
            } else {
                ledger.onStart(job, process, start.lease().of(GPUS));
                job.number = start.number();
            }
        }
    }

    private void ask(Object client, Runnable request) {
        retries.put(
                client,
                () -> Optional.of(request)
                        .filter(_ -> retries.containsKey(client))
                        .ifPresent(Runnable::run));
        messages.add(retries.get(client));
    }

    private void stopWaiting(RunningProcess process) {
        waiting.remove(process);
        retries.remove(process);
    }

    private void send(QueueEvent event) {
        messages.add(() -> apply(event));
    }

    private void apply(QueueEvent event) {
        log(event);
        queue.apply(event);
    }

    private final class Server implements SteppedQueueThread.Server {
        @Override
        public QueueEvent.Sample sample() {
            return sample;
        }

        @Override
        public void onStep(QueueSnapshot before, List<QueueEffect> effects) {
            queue.snapshot().leases().stream()
                    .filter(lease -> !before.isEmpty() && waiting.containsKey(lease.process()))
                    .filter(lease -> !before.holders().containsKey(lease.run()))
                    .forEach(QueueSimulation.this::checkGpus);
            effects.forEach(QueueSimulation.this::carryOut);
        }

        @Override
        public void scheduleWrite(Runnable write) {
            messages.add(() -> attempt(write));
        }

        private void attempt(Runnable write) {
            log("a write finds the disk " + disk.mode);
            if (disk.mode == SimulatedDisk.Mode.HUNG) {
                hungWrite = () -> attempt(write);
            } else {
                write.run();
            }
        }

        @Override
        public void schedule(Runnable task) {
            messages.add(task);
        }
    }

    /** For a lease that a waiting process has just been granted. */
    private void checkGpus(Lease lease) {
        assertThat(isInMaintenance).as("Guarantee 2: a start in maintenance").isFalse();
        assertThat(lease.of(GPUS))
                .as("Guarantee 2: a start on a reserved or lost GPU, or into a firm reservation")
                .allMatch(gpu -> isOpenTo(job(lease.reservation().purpose()).request, gpu));
        Job started = job(lease.reservation().purpose());
        assertThat(running())
                .as("more jobs than --max-running allows")
                .filteredOn(job -> started.isLimited && job.isLimited && !job.equals(started))
                .filteredOn(job -> job.request.user().equals(started.request.user()))
                .hasSizeLessThan(MAX_RUNNING.jobs());
    }

    private void carryOut(QueueEffect effect) {
        log(effect);
        switch (effect) {
            case QueueEffect.Publish(JournalEntry entry) -> recorder.publish(entry);
            case QueueEffect.Offer offer -> messages.add(() -> onOffer(offer));
            case QueueEffect.Start start -> respond(start.lease().process(), start);
            case QueueEffect.Dismiss(RunningProcess process) -> respond(process, null);
            case QueueEffect.Watch(RunningProcess process) -> watched.add(process);
            case QueueEffect.Search search ->
                send(new QueueEvent.Found(
                        search.number(), job(search.lease().reservation().purpose()).process));
            case QueueEffect.Settle _ -> messages.add(recorder::settle);
            case QueueEffect.SampleGpus _ -> messages.add(this::sample);
            case Reply reply -> {
                Consumer<Reply> caller = Objects.requireNonNull(calls.remove(reply.call()), "a second reply");
                messages.add(() -> caller.accept(reply));
            }
        }
    }

    private boolean isLost() {
        return hasFaults && random.nextInt(20) == 0;
    }

    private Job job(String name) {
        return ledger.jobs.get(Integer.parseInt(name.substring("job".length())));
    }

    private List<Job> running() {
        return ledger.select(job -> job.process != null);
    }

    private <T> Optional<T> pick(List<T> choices) {
        return choices.isEmpty() ? Optional.empty() : Optional.of(choices.get(random.nextInt(choices.size())));
    }

    private void log(Object what) {
        trace.accept(() -> String.format(
                Locale.ROOT,
                "%8.2f %s%s",
                host.now().uptime().toMillis() / 1e3,
                what instanceof QueueEffect ? "  -> " : "",
                describe(what)));
    }

    private static String describe(Object what) {
        return switch (what) {
            case QueueEvent.Submit submit ->
                "Submit call=%d %s %s of %s, %d GPUs, waits=%b, replaced=%s"
                        .formatted(
                                submit.call(),
                                submit.labels().starter(),
                                submit.labels().name(),
                                submit.labels().user(),
                                submit.request().count(),
                                submit.waits(),
                                submit.replaced());
            case QueueEffect.Publish(JournalEntry(JobRecord job, Checkpoint _)) ->
                "List %d (%s): %s"
                        .formatted(
                                job.number(),
                                job.labels().name(),
                                job.isOver()
                                        ? job.result().describe()
                                        : job.isQueued()
                                                ? job.findings().waiting().describe()
                                                : "running");
            case QueueEffect.Start start ->
                "Start %d on GPUs %s %s"
                        .formatted(
                                start.number(),
                                start.lease().reservation().gpus(),
                                start.lease().parts());
            case QueueEffect.Search search -> "Search " + search.number();
            default -> what.toString().replaceAll("RunningProcess\\[pid=(\\d+)[^]]*]", "$1");
        };
    }
}
