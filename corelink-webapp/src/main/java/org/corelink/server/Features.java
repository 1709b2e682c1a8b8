package org.corelink.server;

import jakarta.servlet.http.HttpServlet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.pam.ProcessEnder;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.EventRecorder;
import org.corelink.cluster.history.ReadingRecorder;
import org.corelink.cluster.history.metric.ReadingStore;
import org.corelink.cluster.simulation.PretendGpus;
import org.corelink.feature.admin.nodes.NodesFeature;
import org.corelink.feature.admin.users.People;
import org.corelink.feature.alert.AlertService;
import org.corelink.feature.alert.Alerts;
import org.corelink.feature.display.Displays;
import org.corelink.feature.drift.Differences;
import org.corelink.feature.event.Events;
import org.corelink.feature.find.Find;
import org.corelink.feature.maintenance.Sleep;
import org.corelink.feature.manual.Manual;
import org.corelink.feature.model.Models;
import org.corelink.feature.site.Sites;
import org.corelink.feature.terminal.ServerFacts.Launch;
import org.corelink.feature.usage.Usage;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.feature.Ending;
import org.corelink.job.feature.JobFeature;
import org.corelink.job.feature.JobListFeature;
import org.corelink.job.feature.Reserving;
import org.corelink.job.kill.JobKiller;
import org.corelink.job.load.JobLoadFeature;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.page.JobHistory;
import org.corelink.job.run.RunnerUnit;
import org.corelink.node.HostReading;
import org.corelink.node.machine.KernelLog;
import org.corelink.server.config.BrowserAccess;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.process.RemountWatch;
import org.corelink.server.process.SleepLock;
import org.corelink.shared.files.FolderWatch;
import org.corelink.shared.text.CommandStyle;
import org.corelink.ui.Feature;
import org.corelink.ui.api.Route;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.context.ConsoleGossip;
import org.corelink.ui.context.Menu;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.page.dashboard.StalledProgram;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalServer;

/**
 * The features of a console.
 *
 * @param all in the order of the menu, the API and the manager
 */
record Features(List<Feature> all) {
    /**
     * Starts all features. This is their only list.
     *
     * @param accounts decides about the accounts of this node
     */
    static Features start(Console console, ServerConfig config, LocalServer.Accounts accounts) {
        OwnNode node = console.get(OwnNode.class);
        Optional<JobRecorder> recorder = config.settings().people()
                ? Optional.of(console.run(new JobRecorder(config.data(), console.find(KernelLog.class))))
                : Optional.empty();
        recorder.ifPresent(found -> console.addStopListener(found::onStopping));
        console.add(CommandStyle.class, LocalWiring.commandStyle(config));
        if (config.simulation().isDemo()) {
            console.add(PretendGpus.class, new PretendGpus(recorder.orElseThrow()::commandsByGpu));
        }
        boolean isService = LocalWiring.launch(config) == Launch.SERVICE;
        if (isService) {
            RemountWatch.start(config.data());
        }
        Reserving reserving = new Reserving(
                console,
                config.data(),
                recorder,
                config.settings().queue(),
                config.settings().queueOrder(),
                config.settings().slurmTurns(),
                user -> accounts.decide(user).roles(),
                new RunnerUnit(isService, accounts),
                node::publish,
                node::sampleGpus);
        return new Features(Stream.of(
                        reserving,
                        new SleepLock(() -> config.settings().keepAwake()
                                && !config.simulation().isDemo()
                                && recorder.filter(JobRecorder::hasRunJob).isPresent()),
                        jobs(console, config, recorder),
                        new JobLoadFeature(
                                () -> recorder.map(JobRecorder::launchers).orElse(List.of())),
                        new JobListFeature(console),
                        new Usage(
                                console,
                                new Usage.Settings(
                                        config.data(),
                                        config.settings().people(),
                                        config.settings().energyPrice())),
                        new Alerts(console, alertService(console, config)),
                        console.add(
                                Differences.class,
                                new Differences(config.data(), console.get(ReadingRecorder.class)::recent)),
                        console.add(
                                Sites.class, Sites.start(config.data(), console.get(FolderWatch.class), console::view)),
                        new Ending(
                                console,
                                console.add(
                                        JobKiller.class,
                                        new JobKiller(
                                                recorder,
                                                console.find(ProcessEnder.class),
                                                reserving::cancel,
                                                console.get(JobTracker.class),
                                                console::view,
                                                console.get(AuditLog.class)))),
                        console.add(
                                Models.class,
                                new Models(
                                        console, console.get(UsageReports.class).prices()::current)),
                        console.add(People.class, new People(console)),
                        new NodesFeature(console),
                        new Displays(console),
                        new Events(console, config.data()),
                        new Sleep(console, config.data(), config.settings().processKinds()),
                        LocalWiring.terminal(console, config),
                        new Find(console),
                        new Manual())
                .map(console::run)
                .toList());
    }

    private static JobFeature jobs(Console console, ServerConfig config, Optional<JobRecorder> recorder) {
        JobFeature jobs = new JobFeature(
                config.data(),
                console.get(NodeId.class),
                console.get(ConsoleFacts.class).node(),
                recorder,
                console.get(EventRecorder.class),
                console.get(ConsoleGossip.class));
        console.add(JobTracker.class, jobs.tracker());
        console.add(StalledProgram.Source.class, jobs::stalled);
        console.add(
                JobHistory.class,
                new JobHistory(console.get(ReadingRecorder.class)::of, console.get(ReadingStore.class)::stored));
        return jobs;
    }

    private static AlertService alertService(Console console, ServerConfig config) {
        String node = config.simulation().isDemo()
                ? "localhost"
                : console.get(ConsoleFacts.class).node();
        BrowserAccess access = config.settings().access();
        return AlertService.start(
                new AlertService.Options(
                        config.data(),
                        config.certificate(),
                        access.certificate(),
                        node,
                        access.address(node, config.port()),
                        console.get(CommandStyle.class)),
                console.get(FolderWatch.class),
                console::view,
                console.get(JobTracker.class),
                console.get(UsageReports.class),
                console.get(OwnNode.class)::publish);
    }

    Menu menu() {
        return Menu.of(all.stream().flatMap(feature -> feature.menu().stream()));
    }

    List<Route> routes() {
        return all.stream().flatMap(feature -> feature.routes().stream()).toList();
    }

    List<AdminCommand> commands() {
        return all.stream().flatMap(feature -> feature.commands().stream()).toList();
    }

    List<LocalCommand> localCommands() {
        return all.stream().flatMap(feature -> feature.localCommands().stream()).toList();
    }

    Map<String, HttpServlet> servlets() {
        Map<String, HttpServlet> servlets = new HashMap<>();
        all.forEach(feature -> servlets.putAll(feature.servlets()));
        return servlets;
    }

    HostReading published(HostReading host) {
        HostReading published = host;
        for (Feature feature : all) {
            published = feature.published(published);
        }
        return published;
    }

    boolean needNewestReadings() {
        return all.stream().anyMatch(Feature::needsNewestReadings);
    }

    void onNodes(List<NodeView> changed) {
        all.forEach(feature -> feature.onNodes(changed));
    }

    void onDirect(NodeId from, Payload data) {
        all.forEach(feature -> feature.onDirect(from, data));
    }

    void look(ClusterView view, Moment now) {
        all.forEach(feature -> feature.look(view, now));
    }

    Stream<FoundProblem> problems() {
        return all.stream().flatMap(Feature::problems);
    }
}
