package org.corelink.feature.site;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.feature.site.SiteClient.SiteException;
import org.corelink.feature.site.SiteStatus.Answers;
import org.corelink.feature.site.SiteStatus.Failure;
import org.corelink.shared.Impure;
import org.corelink.shared.LoggedTask;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.shared.files.FolderWatch;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.WatchedFile;
import org.corelink.shared.files.WatchedFile.Content;
import org.corelink.shared.files.WatchedFile.WhileInvalid;
import org.corelink.ui.Feature;
import org.corelink.ui.api.Route;
import org.corelink.ui.context.Menu;

/**
 * Requests the summary of each site every 30 s, as long as there is a file of sites: so the API answers at once, and the duration of
 * an outage is known. One thread reads the file, and each site has its own, so that no site delays the rest.
 */
@Impure
public final class Sites implements Feature {
    public static final String FILE = "sites";

    private static final Duration LOOK = Duration.ofSeconds(4);
    private static final long PERIOD = Duration.ofSeconds(30).toNanos();

    private final Path path;
    private final WatchedFile<SiteFile> watched;
    private final Supplier<ClusterView> views;
    private final SiteClient client;
    private final Map<Site, Answers> answers = new ConcurrentHashMap<>();
    private final ExecutorService requests = BlockingThreads.upTo(SiteFile.MOST_SITES, "site-request");

    /** Empty without a file. */
    private volatile Optional<SiteFile> file = Optional.empty();

    // Only the thread of the folder uses it.
    private final Map<Site, Request> last = new HashMap<>();

    private Sites(Path data, Supplier<ClusterView> views) {
        this.path = data.resolve(FILE);
        this.watched = new WatchedFile<>(path, WhileInvalid.VALID_LINES, SiteFile.EMPTY, Sites::read);
        this.views = views;
        this.client = new SiteClient(data);
    }

    /** The last request to a site. */
    private record Request(long startNanos, Future<?> end) {
        boolean isDue(long nowNanos) {
            return end.isDone() && nowNanos - startNanos >= PERIOD;
        }
    }

    /**
     * Starts to read the file.
     *
     * @param data the data folder of this node
     * @param views the newest view of the own site
     */
    public static Sites start(Path data, FolderWatch folder, Supplier<ClusterView> views) {
        Sites sites = new Sites(data, views);
        folder.repeat("Polling the sites", LOOK, sites::look);
        return sites;
    }

    @Override
    public Optional<Menu.Entry> menu() {
        return Optional.of(new Menu.Entry("/sites.xhtml", "sites.title", this::hasFile));
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.json("/api/v1/sites", call -> call.answer(SiteJson.of(sites()))));
    }

    /** The file, which need not exist. */
    public Path path() {
        return path;
    }

    /** Whether the file exists. Any thread. */
    public boolean hasFile() {
        return file.isPresent();
    }

    /** All sites now. Any thread. */
    public SiteList sites() {
        return SiteList.of(file, answers, views.get(), System.nanoTime());
    }

    private static Content<SiteFile> read(Path path) throws IOException {
        SiteFile file = SiteFile.of(SettingsFile.read(path));
        return new Content<>(file, file.problems());
    }

    private void look() {
        Optional<SiteFile> read = watched.readBlocking();
        List<String> problems = watched.problems();
        file = read.isEmpty() && problems.isEmpty()
                ? read
                : Optional.of(new SiteFile(read.orElse(SiteFile.EMPTY).sites(), problems));
        List<Site> sites = file.orElse(SiteFile.EMPTY).sites();
        last.keySet().retainAll(sites);
        answers.keySet().retainAll(sites);
        for (Site site : sites) {
            Request previous = last.get(site);
            long nanos = System.nanoTime();
            if (previous == null || previous.isDue(nanos)) {
                answers.putIfAbsent(site, new Answers(site.consoles().getFirst(), null, nanos, null));
                last.put(
                        site,
                        new Request(
                                nanos, requests.submit(new LoggedTask("A request to " + site, () -> request(site)))));
            }
        }
    }

    /** Tries the console that answered last, then the other. */
    private void request(Site site) {
        URI answered = answers.getOrDefault(site, new Answers(site.consoles().getFirst(), null, 0, null))
                .console();
        List<URI> consoles = new ArrayList<>(site.consoles());
        consoles.sort(Comparator.comparing(console -> !console.equals(answered)));
        List<Failure> failures = new ArrayList<>();
        try {
            for (URI console : consoles) {
                try {
                    SiteSummary summary = client.request(site, console);
                    Answers next = new Answers(console, summary, System.nanoTime(), null);
                    answers.computeIfPresent(site, (_, _) -> next);
                    return;
                } catch (SiteException e) {
                    failures.add(e.failure());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        String reasons = failures.stream().map(Failure::reason).distinct().collect(Collectors.joining("; "));
        Failure failure = new Failure(failures.stream().allMatch(Failure::isSilent), reasons);
        answers.computeIfPresent(site, (_, known) -> known.failed(failure));
    }

    @Override
    public void close() {
        requests.shutdownNow();
    }
}
