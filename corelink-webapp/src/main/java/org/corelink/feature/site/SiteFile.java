package org.corelink.feature.site;

import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;

/**
 * The content of the file of sites. Each line has a name, the addresses of one or two consoles, a CA and a token:
 *
 * <pre>berlin https://gpu1.berlin.example:8443 ca=FINGERPRINT token=TOKEN</pre>
 *
 * @param problems a message for each line that is ignored, with its number; never with a word of the line, because it may be a token
 */
record SiteFile(List<Site> sites, List<String> problems) {
    static final SiteFile EMPTY = new SiteFile(List.of(), List.of());

    /** As in the file of tokens of the other site. */
    static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{32,512}=*");

    static final int MOST_SITES = 100;
    private static final int MOST_CONSOLES = 2;
    private static final int LONGEST_NAME = 60;

    /** People copy the address of a page from their browser. */
    private static final Pattern PAGE = Pattern.compile("(?s)(?<!/)/*+(?:(?<=/)[a-z-]++\\.xhtml(?:[?#].*)?)?$");

    private static final Set<String> OPTIONS = Set.of(Site.CA, Site.TOKEN, Site.TOKEN_FILE);
    private static final String EXAMPLE = "berlin https://gpu1.berlin.example:8443 ca=FINGERPRINT token=TOKEN";

    private static final String ADDRESS =
            "a site needs one or two CoreLink URLs, such as https://gpu1.berlin.example:8443";

    SiteFile {
        sites = List.copyOf(sites);
        problems = List.copyOf(problems);
    }

    static SiteFile of(List<SettingsEntry> entries) {
        Map<String, Site> sites = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        for (SettingsEntry entry : entries) {
            try {
                Site site = site(entry);
                if (sites.size() == MOST_SITES) {
                    throw entry.fault("the file can list at most " + MOST_SITES + " sites");
                }
                if (sites.putIfAbsent(site.name(), site) != null) {
                    throw entry.fault("another site has the same name. Choose a different one");
                }
            } catch (SettingsException e) {
                problems.add(e.getMessage());
            }
        }
        return new SiteFile(new ArrayList<>(sites.values()), problems);
    }

    private static Site site(SettingsEntry entry) throws SettingsException {
        List<String> words = entry.words(entry.text());
        List<URI> consoles = new ArrayList<>();
        Map<String, String> options = new LinkedHashMap<>();
        for (int i = 1; i < words.size(); i++) {
            String word = words.get(i);
            int sign = word.indexOf('=');
            String option = word.substring(0, Math.max(0, sign)).toLowerCase(Locale.ROOT);
            if (word.matches("(?i)https?:.*")) {
                consoles.add(console(word).orElseThrow(() -> entry.fault(ADDRESS)));
            } else if (!OPTIONS.contains(option) || options.put(option, word.substring(sign + 1)) != null) {
                throw entry.fault("field " + (i + 1) + " is unknown or repeated. Expected format: " + EXAMPLE);
            }
        }
        check(entry, words, consoles, options);
        return new Site(words.getFirst().replaceFirst("(?<=.)[:=]$", ""), consoles, options);
    }

    private static Optional<URI> console(String word) {
        try {
            return Optional.of(URI.create(PAGE.matcher(word).replaceFirst("/")))
                    .filter(address -> "https".equalsIgnoreCase(address.getScheme())
                            && address.getHost() != null
                            && address.getUserInfo() == null
                            && address.getQuery() == null
                            && address.getFragment() == null
                            && address.getPort() < 1 << 16);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static void check(SettingsEntry entry, List<String> words, List<URI> consoles, Map<String, String> options)
            throws SettingsException {
        if (words.isEmpty() || words.getFirst().matches("(?i)https?:.*|(ca|token|token-file)=.*")) {
            throw entry.fault("the site name must come first, as in: " + EXAMPLE);
        }
        String name = words.getFirst();
        if (name.isBlank() || !PrintableText.isPrintable(name, LONGEST_NAME)) {
            throw entry.fault("a site name must be 1 to " + LONGEST_NAME + " printable characters");
        }
        if (consoles.isEmpty() || consoles.size() > MOST_CONSOLES) {
            throw entry.fault(ADDRESS);
        }
        if (options.getOrDefault(Site.CA, "").isEmpty() || options.get(Site.CA).startsWith("sha256:")) {
            throw entry.fault("ca= must be the fingerprint from that site's sign-in page, or a PEM file");
        }
        if (options.containsKey(Site.TOKEN) == options.containsKey(Site.TOKEN_FILE)) {
            throw entry.fault("a site needs either token= or token-file=");
        }
        if (options.containsKey(Site.TOKEN)
                && !TOKEN.matcher(options.get(Site.TOKEN)).matches()) {
            throw entry.fault(
                    "the token must be at least 32 characters from A-Z a-z 0-9 . _ ~ + / -. Copy it from that site's"
                            + " api-tokens file");
        }
    }
}
