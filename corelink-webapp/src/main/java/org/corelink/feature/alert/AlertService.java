package org.corelink.feature.alert;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.feature.alert.notify.ActiveAlerts;
import org.corelink.feature.alert.notify.AlertDispatcher;
import org.corelink.feature.alert.notify.AlertDispatcher.Result;
import org.corelink.feature.alert.notify.AlertFile;
import org.corelink.feature.alert.notify.AlertFileEdit;
import org.corelink.feature.alert.notify.AlertSettings;
import org.corelink.feature.alert.notify.AlertStatus;
import org.corelink.feature.alert.notify.AlertStatus.LastResponse;
import org.corelink.feature.alert.notify.AlertStatus.Refusal;
import org.corelink.feature.alert.notify.Channel;
import org.corelink.feature.alert.notify.Deliveries;
import org.corelink.feature.alert.notify.MailPassword;
import org.corelink.feature.alert.notify.Notification;
import org.corelink.feature.alert.notify.Notification.Source;
import org.corelink.feature.alert.notify.Outbox.Delivery;
import org.corelink.feature.alert.notify.RecordFile;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.alert.notify.Response;
import org.corelink.feature.alert.notify.Response.Verdict;
import org.corelink.feature.alert.notify.SettingsCopy;
import org.corelink.feature.alert.notify.Terminals;
import org.corelink.feature.alert.notify.WebProxy;
import org.corelink.feature.alert.notify.WebRequest;
import org.corelink.feature.alert.owner.GpuWarnings;
import org.corelink.feature.alert.owner.PersonalMessages;
import org.corelink.feature.alert.owner.PersonalMessages.Personal;
import org.corelink.feature.alert.owner.RecentSweeps;
import org.corelink.feature.alert.owner.SearchBells;
import org.corelink.feature.alert.owner.UserMessages;
import org.corelink.feature.alert.report.DueReports;
import org.corelink.feature.alert.report.DueReports.Due;
import org.corelink.feature.alert.report.ReportLabels;
import org.corelink.feature.alert.report.ReportSender;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.alert.AlertCopy;
import org.corelink.node.alert.AlertReading;
import org.corelink.shared.Impure;
import org.corelink.shared.SleepMeter;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.FolderWatch;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.text.CommandStyle;
import org.corelink.shared.tls.SiteCertificate.PemFiles;
import org.jspecify.annotations.Nullable;

/**
 * The alerts of this console: looks for them every two seconds, and sends them if this console is the one that sends. Any thread can use
 * it.
 */
@Impure
public final class AlertService implements AutoCloseable {
    private static final Path TERMINALS = Path.of("/dev/pts");
    private static final String RECORDS = "alert-records";
    private static final System.Logger LOG = System.getLogger(AlertService.class.getName());
    private static final Duration LOOK = Duration.ofSeconds(2);

    /** A console that has just started does not know the cluster yet. */
    private static final long START = Duration.ofMinutes(2).toNanos();

    /** Nodes publish their GPU-hours in turns, so a report needs more time. */
    private static final long LOADED = Duration.ofMinutes(10).toNanos();

    /** By then, the other nodes have published their labels. */
    private static final long LABELS_KNOWN = Duration.ofSeconds(30).toNanos();

    /** Time for the answer to a test, during which a page waits: less than the minute that proxies allow. */
    private static final Duration TEST_ANSWER = Duration.ofSeconds(45);

    /** Time for a change of a page, and for the last write. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Options options;
    private final Supplier<ClusterView> views;
    private final JobTracker runs;
    private final RecentSweeps sweeps;
    private final SettingsCopy file;
    private final Deliveries deliveries;
    private final ReportSender reports;
    private final TaskThread timer = new TaskThread("alerts");

    // Only the timer uses these.
    private final AlertDispatcher dispatcher;
    private final AlertPublisher publisher;
    private final UserMessages users;
    private final DueReports dueReports;
    private final ActiveAlerts alertmanager;
    private final long startNanos = System.nanoTime();
    private final SleepMeter sleep = new SleepMeter();
    private List<String> reportWarnings = List.of();
    private @Nullable AlertCopy copy;
    private volatile AlertStatus status = AlertStatus.NONE;

    private AlertService(
            Options options, Supplier<ClusterView> views, JobTracker runs, UsageReports usage, Runnable publish) {
        this.runs = runs;
        sweeps = new RecentSweeps(runs);
        this.options = options;
        this.views = views;
        file = new SettingsCopy(options.data().resolve(AlertFile.FILE));
        RecordFile records = new RecordFile(options.data().resolve(RECORDS));
        deliveries = new Deliveries(options.data());
        reports = new ReportSender(usage, deliveries);
        dispatcher = new AlertDispatcher(records.load());
        users = new UserMessages(dispatcher.records(), new SearchBells(options.data()));
        alertmanager = new ActiveAlerts(dispatcher.records());
        dueReports = new DueReports(dispatcher.records());
        publisher = new AlertPublisher(dispatcher, records, options, publish, now());
    }

    /**
     * The settings of the console.
     *
     * @param data its data folder
     * @param certificate PEM file of its own certificate
     * @param site files of the certificate that an administrator has given
     * @param node its name
     * @param address its address, ending with a slash
     */
    public record Options(
            Path data, Path certificate, Optional<PemFiles> site, String node, String address, CommandStyle style) {}

    /**
     * Starts to look for alerts.
     *
     * @param views the newest view
     * @param runs of the cluster
     * @param usage of the cluster
     * @param publish makes this node publish {@link #reading} soon; returns at once
     */
    public static AlertService start(
            Options options,
            FolderWatch folder,
            Supplier<ClusterView> views,
            JobTracker runs,
            UsageReports usage,
            Runnable publish) {
        WebProxy.allowPasswords();
        AlertService service = new AlertService(options, views, runs, usage, publish);
        service.file.watch(folder);
        // The first look must not take an unread file for a missing file, so it waits for a read of its own.
        service.timer.run("reading the alerts file", service.file::look);
        service.timer.repeat("evaluating alert rules", Duration.ofSeconds(1), LOOK, service::look);
        return service;
    }

    /** What this node publishes. */
    public AlertReading reading() {
        return publisher.reading();
    }

    /** What pages show. */
    public AlertStatus status() {
        return status;
    }

    /** What is wrong in the newest view of the cluster. */
    public AlertList list() {
        return AlertList.of(views.get(), status, Instant.now());
    }

    public Optional<LastResponse> lastResponse(Channel channel) {
        return deliveries.lastResponse(channel);
    }

    /** The last message that a channel has refused for good. */
    public Optional<Refusal> lastRefusal(Channel channel) {
        return deliveries.lastRefusal(channel);
    }

    private static Moment now() {
        return new Moment(Instant.now(), System.nanoTime());
    }

    private void look() {
        SettingsCopy.State content = file.state();
        AlertSettings settings = content.settings();
        ClusterView view = views.get();
        Moment now = now();
        long slept = sleep.look();
        if (slept > 0) {
            dispatcher.onSlept(slept, now);
        }
        copy = now.nanos() - startNanos < START ? null : content.copy();
        view.nodes().stream()
                .filter(node -> !node.self())
                .forEach(node ->
                        dispatcher.records().merge(node.state().host().alerts().records(), now.nanos()));
        Result result = dispatcher.look(view, copy, settings, now);
        publisher.look(copy, content.copy() != null, now);
        result.deliveries().forEach(delivery -> deliver(delivery, settings, view));
        if (result.isSender()) {
            postActive(result, settings, now);
        }
        sendPersonal(result, view, settings, now);
        if (result.isSender() && now.nanos() - startNanos > LOADED) {
            dueReports
                    .look(settings.reports(), ZoneId.systemDefault(), now)
                    .forEach(mail -> deliver(mail, source(settings)));
        }
        checkReports(settings, view, now);
        status = AlertStatus.of(content, result);
    }

    /** Logs each warning once. */
    private void checkReports(AlertSettings settings, ClusterView view, Moment now) {
        List<String> warnings = settings.reports().isEmpty() || now.nanos() - startNanos < LABELS_KNOWN
                ? List.of()
                : ReportLabels.of(view).warnings(settings.reports());
        warnings.stream()
                .filter(warning -> !reportWarnings.contains(warning))
                .forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        reportWarnings = warnings;
    }

    private Source source(AlertSettings settings) {
        return new Source(settings.name(), options.node(), publisher.address());
    }

    private void deliver(Delivery delivery, AlertSettings settings, ClusterView view) {
        Notification text = Notification.of(delivery.alerts(), source(settings), view.byId(), ZoneId.systemDefault());
        deliveries.start(() -> {
            Response response =
                    deliveries.call(delivery.channel(), text.title(), client -> client.send(delivery.target(), text));
            timer.run("recording a delivery", () -> finish(delivery, response));
        });
    }

    /** Publishes the result at once, because this console can crash. */
    private void finish(Delivery delivery, Response response) {
        Moment now = now();
        dispatcher.onResult(delivery, response, now);
        publisher.look(copy, file.state().copy() != null, now);
    }

    private void postActive(Result result, AlertSettings settings, Moment now) {
        List<Channel> managers = settings.channels(Channel.Type.ALERTMANAGER);
        if (managers.isEmpty()) {
            return;
        }
        alertmanager
                .look(result.alerts(), result.silent(), settings, now)
                .ifPresent(change -> managers.forEach(channel -> {
                    List<WebRequest> requests = WebRequest.alertmanager(
                            channel, change.active(), change.ended(), source(settings), now.time());
                    deliveries.start(() -> deliveries.call(channel, "active alerts", client -> client.post(requests)));
                }));
    }

    private void sendPersonal(Result result, ClusterView view, AlertSettings settings, Moment now) {
        Optional<Channel> mail =
                settings.channels(Channel.Type.USER_MAIL).stream().findFirst();
        List<JobStatus> ended = runs.ended();
        Predicate<NodeId> nodes =
                node -> mail.isPresent() ? result.isSender() : isForTerminals(node, result, view, now);
        List<Personal> present = Stream.concat(
                        new PersonalMessages(view, runs.runs(), ended, sweeps.of(ended, now.time()), users::isSent)
                                .all(result.alerts(), nodes, now.time()).stream(),
                        GpuWarnings.of(runs.all(), runs.pauses(), now.time())
                                .filter(message -> nodes.test(message.node())))
                .toList();
        users.due(present, view, now).forEach(message -> deliver(message, mail, settings));
    }

    /** Without mail, each console writes to the terminals of its node, unless another console has the settings and may send mail. */
    private boolean isForTerminals(NodeId node, Result result, ClusterView view, Moment now) {
        return now.nanos() - startNanos > START
                && (result.candidates().isEmpty() || file.state().copy() != null)
                && view.node(node).filter(NodeView::self).isPresent();
    }

    private void deliver(Personal message, Optional<Channel> mail, AlertSettings settings) {
        Notification text = Notification.personal(
                message.title(), options.style().apply(message.text()), message.page(), source(settings));
        deliveries.start(() -> {
            Response response = mail.isEmpty()
                    ? Terminals.write(TERMINALS, message.user(), text)
                    : mail.get()
                            .to(message.user())
                            .map(user -> deliveries.call(mail.get(), text.title(), client -> client.send(user, text)))
                            .orElse(Response.failed("this user name can't be used in an email address"));
            if (mail.isEmpty() && !response.isAccepted()) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "Couldn''t notify {0} of \"{1}\": {2}.",
                        message.user(),
                        message.title(),
                        response.text());
            }
            if (response.isAccepted() || response.verdict() == Verdict.REFUSED) {
                apply(() -> {
                    users.onSent(message, now());
                    publisher.store(now());
                });
            }
        });
    }

    private void deliver(Due mail, Source source) {
        deliveries.start(() -> {
            Response response = reports.send(mail.report(), mail.month(), source, Deliveries.MAIL_ANSWER);
            if (response.isAccepted() || response.verdict() == Verdict.REFUSED) {
                apply(() -> dueReports.onSent(mail, now()));
            }
        });
    }

    /** Sends the last month to all recipients of a report. Blocks until the mail server has answered. */
    LastResponse sendLastMonth(Report report) {
        reports.send(report, ReportSender.lastMonth(), source(file.state().settings()), TEST_ANSWER);
        return deliveries.lastResponse(report.channel()).orElseThrow();
    }

    /** Sends a test message to a channel, or to this user if it is for users. Blocks until it has answered. */
    public LastResponse test(Channel channel, String user) {
        Source source = source(file.state().settings());
        Notification text = Notification.test(source);
        deliveries.call(
                channel,
                text.title(),
                TEST_ANSWER,
                client -> channel.type() == Channel.Type.ALERTMANAGER
                        ? client.post(WebRequest.alertmanager(channel, List.of(), List.of(), source, Instant.now()))
                        : client.send(channel.to(user).orElse(channel), text));
        return deliveries.lastResponse(channel).orElseThrow();
    }

    /** Begins or ends to wait for the first result of a user's search. */
    public void ring(String user, String query, boolean isOn) {
        apply(() -> users.bells().ring(user, query, isOn, now()));
    }

    /** Whether a user waits for the first result of a search. */
    public boolean rings(String user, String query) {
        return users.bells().rings(user, query);
    }

    /** Each user's watched searches. Change them only with {@link #ring}. */
    SearchBells watches() {
        return users.bells();
    }

    /** Whether users can get mail about their own programs. */
    public boolean hasPersonal() {
        return !file.state().settings().channels(Channel.Type.USER_MAIL).isEmpty();
    }

    /** Whether a user has turned off the mail about the own programs. */
    public boolean isRefused(String user) {
        AtomicBoolean answer = new AtomicBoolean();
        await(() -> answer.set(users.isRefused(user)));
        return answer.get();
    }

    /** Turns the mail about a user's own programs off or on, on all consoles with the file. */
    public void refuse(String user, boolean isRefused) {
        apply(() -> users.refuse(user, isRefused, now()));
    }

    /** The text of the file, without secrets. */
    public String text() throws IOException {
        return AlertFile.withoutSecrets(file.text());
    }

    /**
     * Checks a text for the file.
     *
     * @throws IllegalArgumentException if it is invalid; the message states the reason
     */
    public void check(String text) throws IOException {
        file.check(text, null);
    }

    /**
     * Replaces the text of the file.
     *
     * @throws IllegalArgumentException if it is invalid; the message states the reason
     */
    public void save(String text) throws IOException {
        save(text, null);
    }

    /** Changes the file for a form. Returns the reason if that is not possible, and nothing if the file has changed. */
    Optional<String> edit(UnaryOperator<AlertFileEdit> change, @Nullable MailPassword password) {
        try {
            save(change.apply(new AlertFileEdit(text())).text(), password);
            return Optional.empty();
        } catch (IllegalArgumentException | IOException e) {
            // If the file was valid before, the invalid line is that of the form, and its number does not help.
            return Optional.of(
                    status.problem() == null && e.getCause() instanceof SettingsException invalid
                            ? invalid.reason()
                            : String.valueOf(e.getMessage()));
        }
    }

    /**
     * Replaces the text of the file, which has a channel with this password.
     *
     * @throws IllegalArgumentException if it is invalid; the message states the reason
     */
    void save(String text, @Nullable MailPassword password) throws IOException {
        if (!status.hasFile() && file.text().isBlank()) {
            status.requireNoOtherSender();
        }
        String valid = file.check(text, password);
        if (password != null) {
            password.write(options.data());
        }
        file.write(valid);
        apply(() -> {});
    }

    /** Silences alerts for an hour or until they are resolved, on all nodes with the file. */
    void silence(List<AlertSubject> alerts, boolean toTheEnd) {
        apply(() -> alerts.forEach(alert -> dispatcher.records().silence(alert.hash(), toTheEnd, now())));
    }

    /** Silences alerts until this time, on all nodes with the file. */
    void silenceUntil(List<AlertSubject> alerts, Instant end) {
        apply(() -> alerts.forEach(alert -> dispatcher.records().silenceUntil(alert.hash(), end, now())));
    }

    void endSilence(List<AlertSubject> alerts) {
        apply(() -> alerts.forEach(alert -> dispatcher.records().endSilence(alert.hash(), now())));
    }

    /** Makes a change and looks for alerts, so that the next page shows the result. */
    private void apply(Runnable change) {
        await(() -> {
            change.run();
            file.look();
            look();
        });
    }

    private void await(Runnable task) {
        try {
            timer.after("applying an alert change", Duration.ZERO, task)
                    .get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            LOG.log(System.Logger.Level.DEBUG, "The alert change is still being applied", e);
        }
    }

    @Override
    public void close() {
        deliveries.close();
        if (timer.finish(PATIENCE)) {
            publisher.close(now());
        }
        timer.close();
    }
}
