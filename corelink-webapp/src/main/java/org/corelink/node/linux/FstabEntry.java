package org.corelink.node.linux;

import java.util.List;

/** A line of {@code /etc/fstab} (fstab(5)) that has a mount point, which swap space doesn't. */
public record FstabEntry(String source, String point, String type, List<String> options) {
    public static List<FstabEntry> parse(String text) {
        return text.lines()
                .map(line -> KernelText.words(line.replace('\t', ' ')))
                .filter(fields -> fields.size() > 1
                        && !fields.getFirst().startsWith("#")
                        && fields.get(1).startsWith("/"))
                .map(fields -> new FstabEntry(
                        Mount.decode(fields.get(0)),
                        Mount.decode(fields.get(1)).replaceAll("/++", "/").replaceFirst("(?<=.)/$", ""),
                        fields.size() > 2 ? fields.get(2) : "auto",
                        fields.size() > 3 ? List.of(fields.get(3).split(",", -1)) : List.of()))
                .toList();
    }
}
