package org.corelink.feature.alert;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemWords;
import org.corelink.feature.alert.AlertList.Item;
import org.corelink.feature.alert.AlertList.Section;
import org.corelink.feature.alert.notify.AlertStatus;
import org.corelink.shared.EnumWords;
import org.corelink.shared.PrintableText;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.ReaderZone;
import org.corelink.ui.page.TableAddress;
import org.jspecify.annotations.Nullable;

/** The Alerts page: its tabs, and the Active view. */
@Named
@RequestScoped
public class AlertsPage {
    private static final int MAX_FILTER_LENGTH = 200;

    /** Earlier releases had a page of their own for History. */
    private static final Set<String> HISTORY_PATHS = Set.of("/incidents", "/incidents.xhtml", "/events.xhtml");

    private final AlertList list;
    private final AlertStatus status;
    private final String path;
    private final Map<String, String[]> parameters;
    private final ZoneId zone;
    private @Nullable List<SectionRows> sections;

    @Inject
    public AlertsPage(Console console, HttpServletRequest request) {
        this(
                console.get(AlertService.class).list(),
                console.get(AlertService.class).status(),
                request.getServletPath(),
                request.getParameterMap(),
                ReaderZone.of(request));
    }

    AlertsPage(AlertList list, AlertStatus status, String path, Map<String, String[]> parameters, ZoneId zone) {
        this.list = list;
        this.status = status;
        this.path = path;
        this.parameters = parameters;
        this.zone = zone;
    }

    /** The number of nodes that need attention, for this page, the header and the dashboard. */
    public int getCount() {
        return list.nodeCount();
    }

    /** The selected tab: {@code active}, {@code history} or {@code drift}. */
    public String getTab() {
        return switch (parameter("view")) {
            case "history", "problems", "nodes", "all" -> "history";
            case "drift", "differences" -> "drift";
            default -> HISTORY_PATHS.contains(path) ? "history" : "active";
        };
    }

    /** The URL of a tab, with the current filter. */
    public String url(String tab) {
        SequencedMap<String, String> query = new LinkedHashMap<>();
        query.put("view", tab.equals("active") ? "" : tab);
        query.put("machine", getMachine());
        query.put("text", getText());
        query.values().removeIf(String::isEmpty);
        return query.isEmpty() ? "alerts" : "alerts" + TableAddress.query(query);
    }

    public String getText() {
        return parameter("text");
    }

    /** The id of the node to show, or a part of its name; empty for all. */
    public String getMachine() {
        return parameter("machine");
    }

    public boolean isFiltered() {
        return !getText().isEmpty() || !getMachine().isEmpty();
    }

    private String parameter(String name) {
        String[] values = parameters.getOrDefault(name, new String[0]);
        return values.length == 0 ? "" : PrintableText.cut(values[0].strip(), MAX_FILTER_LENGTH);
    }

    /** Whether nobody would hear about an alert. */
    public boolean isWithoutChannel() {
        return status.settings().channels().isEmpty() && !status.isSentElsewhere();
    }

    /** Whether the alerts file has an error. */
    public boolean isMisconfigured() {
        return status.problem() != null;
    }

    /** A section of the list, worst first. */
    public record SectionRows(String name, List<AlertGroup> groups) {}

    /** The sections that have rows. */
    public List<SectionRows> getSections() {
        if (sections == null) {
            sections = Arrays.stream(Section.values())
                    .map(section -> new SectionRows(EnumWords.of(section), AlertGroup.of(rows(section))))
                    .filter(section -> !section.groups().isEmpty())
                    .toList();
        }
        return sections;
    }

    private List<AlertRow> rows(Section section) {
        Instant now = Instant.now();
        return list.items().stream()
                .filter(item -> item.section() == section && matches(item))
                .collect(Collectors.groupingBy(AlertRow::identity, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(items -> new AlertRow(items, status.settings(), zone, now))
                .sorted(Comparator.comparingInt(AlertRow::severity).reversed())
                .toList();
    }

    private boolean matches(Item item) {
        if (!isFiltered()) {
            return true;
        }
        String name = item.node().name();
        Problem problem = item.problem();
        String kind = problem == null
                ? ""
                : problem.kind().searchWords() + " " + problem.describe().cause();
        return (name.contains(getMachine()) || item.node().id().value().equals(getMachine()))
                && ProblemWords.areIn(String.join(" ", name, item.text(), kind), getText());
    }
}
