package org.corelink.feature.manual;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/**
 * A page of the manual.
 *
 * @param title its first heading
 * @param sections the headings below it
 * @param html its text
 */
public record ManualText(String title, List<Section> sections, String html) {
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final TextContentRenderer TEXT =
            TextContentRenderer.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer HTML = HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .attributeProviderFactory(_ -> ManualText::complete)
            .build();

    private static final int SEARCHED_LEVEL = 3;

    /** A link to another page of the manual, with or without a heading. */
    private static final Pattern PAGE = Pattern.compile("([a-z-]+)\\.md(#.*)?");

    /**
     * Renders Markdown that is written for a Git host. The script {@code adapt-site} makes the same changes in Maven's site, so both have the same URLs.
     */
    public static ManualText of(String markdown) {
        Node page = PARSER.parse(markdown);
        addGitAnchors(page);
        return new ManualText(TEXT.render(page.getFirstChild()), sections(page), HTML.render(page));
    }

    /** Pages link to {@code #run-a-job}. The heading itself keeps {@code #Run_a_job}, for saved links. */
    private static void addGitAnchors(Node page) {
        Set<String> used = new HashSet<>();
        for (Node node = page.getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading heading && heading.getLevel() > 1) {
                String slug = TEXT.render(heading)
                        .toLowerCase(Locale.ROOT)
                        .replace(' ', '-')
                        .replaceAll("[^\\w-]", "");
                if (used.add(slug) && !slug.equals(id(heading))) {
                    HtmlBlock anchor = new HtmlBlock();
                    anchor.setLiteral("<div id=\"" + slug + "\"></div>");
                    heading.insertBefore(anchor);
                }
            }
        }
    }

    private static List<Section> sections(Node page) {
        return Stream.iterate(page.getFirstChild(), Objects::nonNull, Node::getNext)
                .filter(node -> node instanceof Heading heading && heading.getLevel() == 2)
                .map(heading -> new Section(id(heading), TEXT.render(heading)))
                .toList();
    }

    /** The text below each heading of a page, without markup: a block in each line. The first heading is the title. */
    static SequencedMap<Section, String> texts(String markdown) {
        SequencedMap<Section, String> texts = new LinkedHashMap<>();
        Node page = PARSER.parse(markdown);
        page.accept(new LinksAsText());
        for (Node node = page.getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading heading && heading.getLevel() <= SEARCHED_LEVEL) {
                Section section = new Section(id(heading), TEXT.render(heading));
                texts.putLast(section, texts.getOrDefault(section, ""));
            } else {
                String text = TEXT.render(node);
                String block = switch (node) {
                    case Paragraph _ -> text.replace('\n', ' ');
                    case TableBlock _ -> text.replace("| ", " · ");
                    default -> text;
                };
                texts.merge(texts.lastEntry().getKey(), block + "\n", String::concat);
            }
        }
        return texts;
    }

    /** Replaces each link with its text, and removes images and anchors. */
    private static final class LinksAsText extends AbstractVisitor {
        @Override
        public void visit(Link link) {
            while (link.getFirstChild() != null) {
                link.insertBefore(link.getFirstChild());
            }
            link.unlink();
        }

        @Override
        public void visit(Image image) {
            image.unlink();
        }

        @Override
        public void visit(HtmlInline anchor) {
            anchor.unlink();
        }
    }

    private static String id(Node heading) {
        return TEXT.render(heading).replace(' ', '_');
    }

    private static void complete(Node node, String tag, Map<String, String> attributes) {
        if (node instanceof Heading) {
            attributes.put("id", id(node));
        } else if (node instanceof Image image) {
            attributes.put("src", image.getDestination().replace("../resources/", ""));
        } else if (node instanceof Link link) {
            Matcher page = PAGE.matcher(link.getDestination().replace("../../../CHANGELOG", "changelog"));
            if (page.matches()) {
                attributes.put("href", page.replaceFirst("$1.html$2"));
            }
        }
    }

    /**
     * A part of a page.
     *
     * @param id of its heading, for links
     * @param title its heading
     */
    public record Section(String id, String title) {}
}
