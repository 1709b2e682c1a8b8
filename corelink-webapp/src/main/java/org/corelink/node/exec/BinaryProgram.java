package org.corelink.node.exec;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import org.apache.commons.exec.CommandLine;
import org.apache.commons.exec.DefaultExecutor;
import org.apache.commons.exec.PumpStreamHandler;
import org.corelink.shared.Impure;

/**
 * Runs a program whose arguments, input and output are bytes in no particular encoding, as file names are. Each string here has one character
 * for each byte. Unlike {@link ChildProcess}, it has no limits and passes the environment on unchanged, so it's for a user's own command.
 */
@Impure
public final class BinaryProgram {
    /** Java can only pass arguments in its locale's encoding, so a shell restores the others. The dot keeps a final line feed. */
    private static final String UNESCAPE =
            "for word; do shift; word=$(printf \"$word.\"); set -- \"$@\" \"${word%.}\"; done; exec \"$@\"";

    private static final int CHUNK_BYTES = 1 << 20;

    public record Result(int exitCode, String output) {}

    private BinaryProgram() {}

    /**
     * Waits for the program to exit.
     *
     * @param input its parts, which needn't fit into memory a second time
     * @throws IOException if it can't be started
     */
    public static Result run(List<String> argv, List<String> input, OutputStream errors) throws IOException {
        List<String> words = new ArrayList<>(argv);
        if (!StandardCharsets.US_ASCII.newEncoder().canEncode(String.join("", argv))) {
            words.replaceAll(BinaryProgram::escape);
            words.addAll(0, List.of("/bin/sh", "-c", UNESCAPE, "sh"));
        }
        CommandLine line = new CommandLine(words.getFirst());
        words.subList(1, words.size()).forEach(word -> line.addArgument(word, false));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        DefaultExecutor executor = DefaultExecutor.builder()
                .setExecuteStreamHandler(new PumpStreamHandler(output, errors, open(input)))
                .get();
        executor.setExitValues(null);
        int exitCode = executor.execute(line);
        return new Result(exitCode, output.toString(StandardCharsets.ISO_8859_1));
    }

    @SuppressWarnings("JdkObsolete") // SequenceInputStream takes nothing else.
    private static InputStream open(List<String> parts) {
        return new SequenceInputStream(new Enumeration<InputStream>() {
            private int index;
            private int start;

            @Override
            public boolean hasMoreElements() {
                return index < parts.size();
            }

            @Override
            public InputStream nextElement() {
                String part = parts.get(index);
                String chunk = part.substring(start, Math.min(part.length(), start + CHUNK_BYTES));
                start += chunk.length();
                if (start == part.length()) {
                    index++;
                    start = 0;
                }
                return new ByteArrayInputStream(chunk.getBytes(StandardCharsets.ISO_8859_1));
            }
        });
    }

    private static String escape(String word) {
        StringBuilder octal = new StringBuilder();
        for (int i = 0; i < word.length(); i++) {
            char next = word.charAt(i);
            octal.append('\\').append(next >> 6).append((next >> 3) & 7).append(next & 7);
        }
        return octal.toString();
    }
}
