package org.corelink.feature.site;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.corelink.cluster.Cell;
import org.corelink.cluster.ClusterTotals;
import org.corelink.cluster.Quantity;
import org.corelink.feature.site.SiteStatus.Failure;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.context.Console;

/** This site and others, a line for each. */
@Named
@RequestScoped
public class SitesPage {
    private final SiteList sites;
    private final String path;

    @Inject
    public SitesPage(Console console) {
        this(console.get(Sites.class).sites(), console.get(Sites.class).path().toString());
    }

    /**
     * The page of these sites.
     *
     * @param path of the file of sites
     */
    SitesPage(SiteList sites, String path) {
        this.sites = sites;
        this.path = path;
    }

    /** Whether there is a file of sites. */
    public boolean isFile() {
        return sites.hasFile();
    }

    /** The file of sites. */
    public String getPath() {
        return path;
    }

    public String getExample() {
        return """
            (umask 077; cat >> %s) <<'END'
            # site name, one or two URLs, CA fingerprint, API token
            berlin https://gpu1.berlin.example:8443 https://gpu2.berlin.example:8443 ca=FINGERPRINT token=TOKEN
            END
            """.formatted(ShellWord.of(path));
    }

    /** Which lines of the file are invalid, and why. */
    public List<String> getProblems() {
        return sites.problems();
    }

    public List<SiteLine> getLines() {
        return sites.sites().stream().map(SiteLine::of).toList();
    }

    /**
     * A site in text.
     *
     * @param name empty for this site if the file does not name it
     * @param link to its console
     * @param nodes that are online, of all that were not stopped
     * @param problems number of nodes that need attention
     * @param age of these values, or for how long there was no response
     * @param reason why there was none; empty if there was one
     */
    public record SiteLine(
            String name,
            boolean own,
            String link,
            String nodes,
            String free,
            String power,
            String problems,
            String age,
            String reason) {
        private static SiteLine of(SiteStatus site) {
            ClusterTotals totals = site.totals();
            String unknown = Cell.UNKNOWN.text();
            Failure failure = site.failure();
            return new SiteLine(
                    site.name(),
                    site.isOwn(),
                    site.console() == null ? "./" : site.console().toString(),
                    totals == null ? unknown : totals.online() + " / " + (totals.nodes() - totals.left()),
                    totals == null ? unknown : totals.freeGpus() + " / " + totals.gpus(),
                    totals == null || isPowerUnknown(totals) ? unknown : Quantity.watts(totals.watts()),
                    totals == null ? unknown : Long.toString(totals.problems()),
                    site.problem().orElse(Quantity.age(site.ageSeconds())),
                    failure == null ? "" : failure.reason());
        }

        /** A GPU never draws 0 W. The sum is 0 if no GPU reports its power. */
        private static boolean isPowerUnknown(ClusterTotals totals) {
            return totals.gpus() > 0 && totals.watts() == 0;
        }
    }
}
