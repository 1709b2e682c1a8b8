package org.corelink.node.gpu.nvml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What {@code nvml.h} of a release of CUDA says about the functions that CoreLink calls.
 *
 * @param functions with the kinds of their arguments, as {@link NvmlCall.NvmlShape} names them
 * @param structures each with its size, and the offsets of its members: {@code nvmlMemory_t 24 total 0 free 8 used 16}
 */
record RecordedLibrary(Map<String, String> functions, List<String> structures) {
    static RecordedLibrary of(String release) throws IOException {
        Map<String, String> functions = new TreeMap<>();
        List<String> structures = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/recorded/nvml", release))) {
            String[] words = line.split(" ", 2);
            if (words[0].endsWith("_t")) {
                structures.add(line);
            } else {
                functions.put(words[0], words.length > 1 ? words[1] : "NOTHING");
            }
        }
        return new RecordedLibrary(functions, structures);
    }

    /** Lines of C that are refused if a structure there is another one. */
    String comparison() {
        StringBuilder lines = new StringBuilder();
        for (String structure : structures) {
            String[] words = structure.split(" ", -1);
            lines.append("_Static_assert(sizeof(%s) == %s, \"size\");\n".formatted(words[0], words[1]));
            for (int i = 2; i < words.length; i += 2) {
                lines.append("_Static_assert(offsetof(%s, %s) == %s, \"place\");\n"
                        .formatted(words[0], words[i], words[i + 1]));
            }
        }
        return lines.toString();
    }
}
