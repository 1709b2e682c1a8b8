package org.corelink.rules;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;

/**
 * The line on which all packages stand: data flows, and knowledge points, from left to right. A total order, so that
 * there is no cycle either.
 */
final class Line {
    private static final String ROOT = "org.corelink.";

    /** From left to right. A station is a package with its sub-packages, or a class. */
    private static final List<String> STATIONS = List.of(
            "shared",
            "files",
            "linux",
            "tls",
            "exec",
            "gpu",
            // The values of the library's surface, then its parts, then the class that puts them together.
            "gossip",
            "gossip.format",
            "gossip.protocol",
            "gossip.identity",
            "gossip.net",
            "gossip.GossipNode",
            "node",
            "simulation",
            "problem",
            "cluster",
            "search",
            "history",
            "job",
            "auth",
            "local",
            "live",
            "console",
            "web",
            "api",
            "admin",
            "feature",
            "server",
            "host.certificates",
            "host.enrolment",
            "host.machine",
            "host.terminal",
            "host.cli",
            "host");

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

    /** The index of the station with the longest fitting name; -1 for what is not ours or not on the line. */
    private static int stationOf(JavaClass subject) {
        String name = subject.getBaseComponentType().getFullName();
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
