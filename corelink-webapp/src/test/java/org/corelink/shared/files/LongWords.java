package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowingConsumer;
import org.corelink.shared.files.SettingsFile.SettingsException;

/** Files and answers with words of up to 1 MB, as pasted keys and damaged files have them. */
public final class LongWords {
    private static final List<Integer> LENGTHS = List.of(3_000, 16_000, 1_000_000);

    private static final List<String> PARTS = List.of(
            "a", "a ", "1", "\"", "'a' ", "a'", ",", "=", "a=", ":", ".", "a.", "-", ">1 ", "ä😀", "/", "(", "\\", "!");

    private static final int SHORT = 4_000;
    private static final int GROWTH = 16;

    /** Less can be a matter of the compiler. */
    private static final Duration NOTICEABLE = Duration.ofMillis(100);

    /** New input can send compiled code back to the interpreter for a while. Only a quadratic reader is slow in every run. */
    private static final int MAX_RUNS = 10;

    private LongWords() {}

    /**
     * Requires that each file is read, or refused with the number of its line.
     *
     * @param lines with {@code %s} in place of the word
     */
    public static void requireAnswers(ThrowingConsumer<String> reader, String... lines) {
        Random random = new Random(52);
        for (String line : lines) {
            for (String part : PARTS) {
                int length = LENGTHS.get(random.nextInt(LENGTHS.size()));
                String other = PARTS.get(random.nextInt(PARTS.size()));
                String word = part.repeat(length / part.length() - 1) + other;
                requireAnswer(reader, line.replace("%s", word));
            }
        }
    }

    private static void requireAnswer(ThrowingConsumer<String> reader, String file) {
        try {
            reader.acceptThrows(file);
        } catch (SettingsException e) {
            assertThat(e).hasMessageStartingWith("line 1: ");
            assertThat(e.getMessage()).hasSizeLessThan(2_000);
        } catch (Throwable e) {
            throw new AssertionError("a file that begins with " + file.substring(0, 20), e);
        }
    }

    /**
     * Requires that each text of another program or a request is read or refused, in a time that grows no faster than the text.
     *
     * @param texts with {@code %s} in place of the word
     */
    public static void requireLinearTime(ThrowingConsumer<String> reader, String... texts) {
        for (String text : texts) {
            for (String part : PARTS) {
                long limit = Math.max(NOTICEABLE.toNanos(), 4 * GROWTH * nanos(reader, text, part, SHORT));
                long fastest = Long.MAX_VALUE;
                for (int run = 0; run < MAX_RUNS && fastest >= limit; run++) {
                    fastest = Math.min(fastest, nanos(reader, text, part, GROWTH * SHORT));
                }
                assertThat(fastest).as("time for %s with %s", text, part).isLessThan(limit);
            }
            long _ = nanos(reader, text, PARTS.getFirst(), LENGTHS.getLast());
        }
    }

    /** Time of the processor, which does not depend on other programs. */
    private static long nanos(ThrowingConsumer<String> reader, String text, String part, int length) {
        String file = text.replace("%s", part.repeat(length / part.length()));
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begin = threads.getCurrentThreadCpuTime();
        try {
            reader.acceptThrows(file);
        } catch (IllegalArgumentException e) {
            assertThat(e).isNotInstanceOf(NumberFormatException.class);
        } catch (Throwable e) {
            throw new AssertionError("a text that begins with " + file.substring(0, 20), e);
        }
        return threads.getCurrentThreadCpuTime() - begin;
    }
}
