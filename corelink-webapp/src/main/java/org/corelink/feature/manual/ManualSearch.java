package org.corelink.feature.manual;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.feature.manual.ManualText.Section;
import org.corelink.feature.manual.SearchTerms.Term;

/**
 * Finds sections of the manual by words. Rare words count more than common ones, and those of a heading more than those of its text.
 *
 * @param sections of all pages
 */
public record ManualSearch(List<FoundSection> sections) {
    private static final int MOST = 10;
    private static final int SHORTEST_WORD = 3;
    private static final int OF_HEADING = 3;
    private static final int MAX_SNIPPET = 160;

    /** Characters shown before the first match, if the snippet can't start with its line. */
    private static final int SNIPPET_LEAD = 40;

    private static final int MAX_TERMS = 12;

    /** Of a section, in characters. */
    private static final double USUAL_LENGTH = 2_000;

    private static final Set<String> BACKGROUND =
            Set.of("architecture", "benchmarks", "changelog", "contributing", "protocol", "testing");

    /** Pages for looking things up. A match there counts less than one in the user guide. */
    private static final Set<String> REFERENCE =
            Set.of("api", "files", "manager", "platforms", "prometheus", "queue", "readings", "reference");

    private static final double REFERENCE_WEIGHT = 0.6;

    /**
     * A section of a page.
     *
     * @param address relative to the manual
     * @param title the page and the heading
     * @param text a block in each line
     */
    public record FoundSection(String address, String title, String text) {
        /** Whether it is on a page about the project rather than about using CoreLink. */
        public boolean isBackground() {
            return BACKGROUND.contains(page());
        }

        private String page() {
            return address.substring(0, address.indexOf('.'));
        }

        /** Repetitions count less and less, and less in a long text. */
        private double weight(Term term) {
            double count = term.count(text);
            double weight = (term.isIn(title) ? OF_HEADING : 0)
                    + OF_HEADING * count / (count + 1 + text.length() / USUAL_LENGTH);
            return REFERENCE.contains(page()) ? REFERENCE_WEIGHT * weight : weight;
        }
    }

    /** Reads pages in Markdown by their names. */
    static ManualSearch of(Map<String, String> pages) {
        return new ManualSearch(pages.entrySet().stream()
                .flatMap(page -> sections(page.getKey(), page.getValue()))
                .toList());
    }

    private static Stream<FoundSection> sections(String page, String markdown) {
        Map<Section, String> texts = ManualText.texts(markdown);
        String title = texts.keySet().iterator().next().title();
        return texts.entrySet().stream()
                .map(part -> part.getKey().title().equals(title)
                        ? new FoundSection(page + ".html", title, part.getValue())
                        : new FoundSection(
                                page + ".html#" + part.getKey().id(),
                                title + " › " + part.getKey().title(),
                                part.getValue()));
    }

    /** The best sections for a question, each with the part of its text that has most of the words. */
    List<FoundSection> find(String question) {
        List<Term> terms = SearchTerms.of(question).stream()
                .filter(term -> term.forms().getFirst().length() >= SHORTEST_WORD)
                .limit(MAX_TERMS)
                .toList();
        double[] scores = new double[sections.size()];
        for (Term term : terms) {
            double[] weights =
                    sections.stream().mapToDouble(each -> each.weight(term)).toArray();
            long found = Arrays.stream(weights).filter(weight -> weight > 0).count();
            double rarity = Math.log((2.0 + sections.size()) / (1 + found));
            Arrays.setAll(scores, i -> scores[i] + weights[i] * rarity);
        }
        return IntStream.range(0, scores.length)
                .filter(i -> scores[i] > 0)
                .boxed()
                .sorted(Comparator.comparing((Integer i) -> sections.get(i).isBackground())
                        .thenComparingDouble(i -> -scores[i]))
                .limit(MOST)
                .map(sections::get)
                .map(section -> new FoundSection(section.address(), section.title(), best(section.text(), terms)))
                .toList();
    }

    private static String best(String text, List<Term> terms) {
        String line = text.lines()
                .max(Comparator.comparingLong(
                        each -> terms.stream().filter(term -> term.isIn(each)).count()))
                .orElse("");
        return snippet(line.strip(), terms);
    }

    /** The part of a line around its first match, cut between words. */
    private static String snippet(String line, List<Term> terms) {
        if (line.length() <= MAX_SNIPPET) {
            return line;
        }
        int match = terms.stream()
                .mapToInt(term -> term.indexIn(line))
                .filter(at -> at >= 0)
                .min()
                .orElse(0);
        int start = match < 2 * SNIPPET_LEAD ? 0 : line.lastIndexOf(' ', match - SNIPPET_LEAD) + 1;
        String before = start > 0 ? "…" : "";
        if (line.length() - start <= MAX_SNIPPET) {
            return before + line.substring(start);
        }
        int space = line.lastIndexOf(' ', start + MAX_SNIPPET);
        return before + line.substring(start, space > start ? space : start + MAX_SNIPPET) + "…";
    }
}
