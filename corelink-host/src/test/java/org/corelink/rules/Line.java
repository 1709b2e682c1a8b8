package org.corelink.rules;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The line on which all packages stand: data flows, and knowledge points, from left to right. A total order, so that
 * there is no cycle either.
 */
final class Line {
    private static final String ROOT = "org.corelink.";

    /**
     * From left to right. A station is a package with its sub-packages, or a class. In the gossip library, the values of its API come first,
     * then its parts, and then the class that puts them together.
     */
    private static final List<String> STATIONS = List.of("""
        shared shared.text shared.files shared.tls
        gossip gossip.format gossip.protocol gossip.identity gossip.net gossip.GossipNode
        node.linux node.syscall node.exec node.owner node.launcher
        node.gpu node.gpu.source node.gpu.nvml node.gpu.smi node.gpu.amd node.gpu.host
        node.label node.alert node.link node.clock node.machine node node.wire
        cluster.simulation cluster.health cluster cluster.fit cluster.search cluster.history cluster.history.metric
        auth.pam auth.access auth
        ui.terminal ui.table ui.live ui.context ui.page ui.page.node ui.page.dashboard ui.api ui.manager ui
        job job.local job.cluster job.load job.queue job.slurm job.reservation job.run job.kill job.list job.page job.command job.feature
        feature.usage.hours feature.usage.report feature.usage
        feature.alert.rule feature.alert.notify feature.alert.owner feature.alert.report feature.alert
        feature.admin feature.admin.nodes feature.admin.users feature
        server.config server.process server.gossip server.tomcat server.signin server
        host.snapshot host.certificates host.enrolment host.machine host.terminal host.setup host.cli.fit host.cli host
        """.strip().split("\\s+", -1));

    private static final Map<String, Integer> STATION_BY_CLASS = new ConcurrentHashMap<>();

    private Line() {}

    /** A class may use packages to its left and its own, and its package must be on the line. */
    static ArchCondition<JavaClass> knowOnlyWhatStandsLeftOfThem() {
        return new ArchCondition<>("know only what stands left of them on the line of packages") {
            @Override
            public void check(JavaClass subject, ConditionEvents events) {
                if (stationOf(subject) < 0) {
                    events.add(SimpleConditionEvent.violated(
                            subject, subject.getFullName() + " stands nowhere on the line of packages"));
                    return;
                }
                subject.getDirectDependenciesFromSelf().stream()
                        .filter(Line::pointsToTheRight)
                        .forEach(dependency ->
                                events.add(SimpleConditionEvent.violated(subject, dependency.getDescription())));
            }
        };
    }

    private static boolean pointsToTheRight(Dependency dependency) {
        return stationOf(dependency.getTargetClass()) > stationOf(dependency.getOriginClass());
    }

    private static int stationOf(JavaClass subject) {
        return STATION_BY_CLASS.computeIfAbsent(subject.getBaseComponentType().getFullName(), Line::stationOf);
    }

    /** The index of the station with the longest fitting name; -1 for what is not ours or not on the line. */
    static int stationOf(String name) {
        int best = -1;
        for (int i = 0; i < STATIONS.size(); i++) {
            String station = ROOT + STATIONS.get(i);
            boolean fits = name.equals(station) || name.startsWith(station + ".") || name.startsWith(station + "$");
            if (fits
                    && (best < 0
                            || station.length()
                                    > ROOT.length() + STATIONS.get(best).length())) {
                best = i;
            }
        }
        return best;
    }
}
