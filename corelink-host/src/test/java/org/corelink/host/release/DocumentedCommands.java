package org.corelink.host.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The lines of shell that a page of the manual shows under a heading. */
public final class DocumentedCommands {
    private static final Path PAGES = Path.of(System.getProperty("corelink.sources"), "src/site/markdown");
    private static final String INDENT = "    ";

    private DocumentedCommands() {}

    /** In their order, without the indent. */
    public static List<String> under(String page, String heading) throws IOException {
        List<String> lines = Files.readAllLines(PAGES.resolve(page));
        int start = lines.indexOf(heading);
        if (start < 0) {
            throw new IllegalArgumentException("no heading " + heading + " in " + page);
        }
        return lines.subList(start + 1, lines.size()).stream()
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith(INDENT))
                .map(String::strip)
                .toList();
    }

    /** The rest of the block from the line that begins with {@code start}, with the indents of its own. */
    public static String from(String page, String start) throws IOException {
        List<String> lines = Files.readAllLines(PAGES.resolve(page)).stream()
                .dropWhile(line -> !line.startsWith(INDENT + start))
                .takeWhile(line -> line.startsWith(INDENT))
                .toList();
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("no line " + start + " in " + page);
        }
        return String.join("\n", lines).stripIndent();
    }
}
