package org.corelink.feature.find;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.People.Person;
import org.corelink.job.list.JobEntry;
import org.corelink.node.gpu.Gpu;
import org.corelink.ui.context.Menu;
import org.corelink.ui.page.Labels;
import org.corelink.ui.page.node.NodeAddress;

/** All places that the search can find, by their groups. */
final class Places {
    private static final String PAGES = "Pages";
    private static final Pattern PAST = Pattern.compile("(?i)\\b(?:last night|yesterday|happened)\\b");

    private Places() {}

    static Stream<Place> nodes(ClusterView view) {
        return view.nodes().stream()
                .map(node -> new Place(
                        "Nodes",
                        node.name(),
                        models(node),
                        node.id() + " " + node.address() + " "
                                + node.state().host().system().labels(),
                        NodeAddress.of(node, view.nodes())));
    }

    /** {@code "8 × H200"}. */
    private static String models(NodeView node) {
        return node.state().gpus().stream()
                .collect(Collectors.groupingBy(Gpu::model, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(model -> model.getValue() + " × " + model.getKey())
                .collect(Collectors.joining(", "));
    }

    static Stream<Place> people(List<Person> people) {
        return people.stream()
                .map(person -> new Place(
                        "Users",
                        person.name(),
                        person.gpus() == 0 ? "no GPUs in use" : person.gpus() + (person.gpus() == 1 ? " GPU" : " GPUs"),
                        "",
                        rows("user=" + person.name())));
    }

    /** The first jobs that a search has found, and a link to all of them if there are more. */
    static List<Place> jobs(List<JobEntry> found, String search, int limit) {
        Stream<Place> first = found.stream()
                .limit(limit)
                .map(job -> new Place(
                        "Jobs",
                        job.name(),
                        Stream.of(job.facts().shortId(), job.user(), job.shownState())
                                .filter(text -> !text.isEmpty())
                                .collect(Collectors.joining(", ")),
                        "",
                        job.link()));
        Place all = new Place("Jobs", "Show all " + found.size() + " jobs", "", "", "jobs" + rows(search));
        return (found.size() > limit ? Stream.concat(first, Stream.of(all)) : first).toList();
    }

    /**
     * The pages of the console.
     *
     * @param menu those of features
     * @param isAdmin whether the person can open the manager
     */
    static Stream<Place> pages(Menu menu, boolean isAdmin) {
        Stream<Place> all = Stream.of(
                page("Cluster", "nodes and GPUs", "start dashboard overview free reserve", ""),
                page("GPU map", "a tile for each GPU", "heat heatmap", "?view=map"),
                page(
                        "Usage",
                        "GPU-hours, energy and electricity cost",
                        "people users team month price runs jobs",
                        "usage"),
                page(
                        "Alerts",
                        "what needs attention now",
                        "active firing silence stalled offline unreachable",
                        "alerts"),
                page(
                        "Alert history",
                        "past alerts and events",
                        "incidents resolved errors log xid oom",
                        "alerts?view=history"),
                page("Drift", "nodes that differ from similar ones", "differences driver version", "alerts?view=drift"),
                page(
                        "Notifications",
                        "channels, alert rules and the monthly report",
                        "email slack teams webhook threshold",
                        "notifications"),
                page("About", "version and certificates", "ca license licence", "about.xhtml"),
                page("Manual", "all pages", "help documentation docs", "docs/index.html"));
        Stream<Place> features = menu.shown().stream()
                .map(entry ->
                        page(Labels.text(entry.title()), "", "", entry.view().substring(1)));
        Stream<Place> admin = isAdmin
                ? Stream.of(
                        page("Admin", "nodes and encryption", "manager administration settings", "manager/nodes"),
                        page("Users", "roles and sessions", "people accounts viewer operator", "manager/people"),
                        page("API tokens", "create and revoke", "", "manager/tokens"),
                        page("Displays", "links for wall displays", "kiosk", "manager/displays"),
                        page("Status", "server internals", "heap jvm tomcat gossip traffic", "manager/status"),
                        page("Manager API", "commands for scripts", "loglevel threaddump", "manager/html"))
                : Stream.of();
        return Stream.of(all, features, admin).flatMap(part -> part);
    }

    /** Tasks come before all groups, except those with something that the user has asked for by name. */
    static List<Place> ranked(String question, List<Place> tasks, List<List<Place>> groups) {
        Map<Boolean, List<List<Place>>> named = groups.stream()
                .collect(Collectors.partitioningBy(
                        group -> group.stream().anyMatch(place -> place.isNamedBy(question))));
        return Stream.of(named.get(true), List.of(tasks), named.get(false))
                .flatMap(List::stream)
                .flatMap(List::stream)
                .toList();
    }

    private static Place page(String name, String text, String words, String address) {
        return new Place(PAGES, name, text, words, address);
    }

    /** The incidents for a question about the past, such as {@code ws5 last night}; empty for any other. */
    static Optional<Place> incidents(String question) {
        return Optional.of(question)
                .filter(PAST.asPredicate())
                .map(text -> new Place(
                        "Alerts",
                        "Search the alert history for \"" + text + "\"",
                        "",
                        "",
                        "alerts?view=history&text=" + URLEncoder.encode(text, StandardCharsets.UTF_8)));
    }

    /** The address of the GPUs that a search finds. */
    static String rows(String query) {
        return "?q=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
    }
}
