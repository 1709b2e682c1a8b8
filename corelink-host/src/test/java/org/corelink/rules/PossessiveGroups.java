package org.corelink.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.StringEntry;
import java.net.URI;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Regular expressions that repeat a group without limit must do so in the possessive form, {@code (...)*+} or {@code (...)++}. Otherwise
 * Java calls itself for each repetition, so that a long word ends in a {@link StackOverflowError}, and tries all other ways to
 * divide the text if the rest does not match.
 */
final class PossessiveGroups {
    /** What can hold a bracket that is no group. */
    private static final Pattern LETTERS = Pattern.compile("\\\\.|\\[(?:\\\\.|[^\\]\\\\])++]");

    private static final Pattern BACKTRACKING = Pattern.compile("\\)(?:[*+]|\\{[0-9]+,\\})(?!\\+)");

    private PossessiveGroups() {}

    /** All texts of a class count, because many patterns are made of several. */
    static ArchCondition<JavaClass> only() {
        return new ArchCondition<>("repeat groups of patterns in possessive form") {
            @Override
            public void check(JavaClass subject, ConditionEvents events) {
                texts(subject)
                        .filter(PossessiveGroups::isBacktracking)
                        .forEach(text -> events.add(SimpleConditionEvent.violated(
                                subject, subject.getFullName() + " repeats a group in " + text)));
            }
        };
    }

    private static boolean isBacktracking(String text) {
        return BACKTRACKING.matcher(LETTERS.matcher(text).replaceAll("x")).find();
    }

    static Stream<String> texts(JavaClass subject) {
        return StreamSupport.stream(content(subject).constantPool().spliterator(), false)
                .filter(StringEntry.class::isInstance)
                .map(entry -> ((StringEntry) entry).stringValue());
    }

    static ClassModel content(JavaClass subject) {
        URI file = subject.getSource().orElseThrow().getUri();
        try (InputStream content = file.toURL().openStream()) {
            return ClassFile.of().parse(content.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
