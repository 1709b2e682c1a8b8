package org.corelink.cluster.search;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.cluster.Row;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.label.Label;
import org.corelink.node.usage.ServedModel;
import org.jspecify.annotations.Nullable;

/** Where a word without a column is searched, in the order in which a reader gets them. */
enum TextPlace {
    /** Also by the size of its memory: {@code H200 141GB}. */
    MODEL,
    NODE,
    /** Who computes on the GPU. */
    USER,
    /** Labels of the node, by whole words: "ben" does not find {@code team=bench}. */
    LABEL,
    /** Programs on the GPU, by whole words. */
    PROGRAM,
    ADDRESS,
    /** Models that are served on the GPU, by the start of a word: "llama" finds {@code llama3.3:70b}. */
    SERVED;

    /** Shorter text is too often a part of a version number. */
    private static final int MIN_SERVED = 3;

    private static final Pattern SIZE = Pattern.compile("([1-9][0-9]{0,3})Gi?B", Pattern.CASE_INSENSITIVE);

    /** The place of a row that has this text. */
    static Optional<TextPlace> of(Row row, String text) {
        return Arrays.stream(values()).filter(place -> place.has(row, text)).findFirst();
    }

    boolean has(Row row, String text) {
        return switch (this) {
            case MODEL ->
                texts(row)
                                .anyMatch(model -> TextCase.contain(GpuVendor.fullName(model), text)
                                        || TextCase.containWords(model, text))
                        || isSize(text, row.reading().memoryTotalMiB());
            case NODE, USER, ADDRESS -> texts(row).anyMatch(name -> TextCase.contain(name, text));
            case LABEL, PROGRAM -> texts(row).anyMatch(name -> TextCase.containWhole(name, text));
            case SERVED ->
                text.length() >= MIN_SERVED
                        && text.chars().anyMatch(Character::isLetter)
                        && texts(row).anyMatch(name -> TextCase.startsWord(name, text));
        };
    }

    /** Whether a card is sold with this size. Its memory is between as many billions of bytes and as many GiB. */
    private static boolean isSize(String text, @Nullable Integer memoryMiB) {
        Matcher size = SIZE.matcher(text);
        if (memoryMiB == null || !size.matches()) {
            return false;
        }
        double gibibytes = memoryMiB / 1_024.0;
        int number = Integer.parseInt(size.group(1));
        return gibibytes <= number && gibibytes * (1 << 30) >= number * 1e9;
    }

    /** What a row has there. */
    Stream<String> texts(Row row) {
        return switch (this) {
            case MODEL ->
                row.gpu() == null ? Stream.empty() : Stream.of(row.gpu().model());
            case NODE -> Stream.of(row.node().name());
            case USER -> row.users().stream();
            case LABEL -> row.node().state().host().system().labels().stream().map(Label::toString);
            case PROGRAM -> Stream.concat(programs(row.reading().processes()), row.jobNames().stream());
            case ADDRESS -> Stream.of(row.node().address());
            case SERVED ->
                row.gpu() == null
                        ? Stream.empty()
                        : ServedModel.on(row.node().state(), row.gpu().index()).map(ServedModel::name);
        };
    }

    private static Stream<String> programs(@Nullable List<GpuProcess> processes) {
        return Stream.ofNullable(processes)
                .flatMap(List::stream)
                .map(process -> process.owner().program())
                .filter(Objects::nonNull);
    }
}
