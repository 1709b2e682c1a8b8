package org.corelink.cluster.fit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A model whose layers are known from its name. The facts are in {@code architectures.tsv}, which explains them.
 *
 * @param name the first name of its family
 * @param bareName whose name without a size means this model
 * @param format of the released weights, as a model's name would state it
 */
record Architecture(String name, Pattern names, double parameters, String bareName, String format, KvCache cache) {

    /** Names round the number of parameters. */
    private static final double TOLERANCE = 0.03;

    /** After a name: neither more of a version number, nor a letter as in Gemma 3n. A size can follow an underscore. */
    private static final String END = "(?![0-9]|n\\b|n_|[._][0-9]++(?![bm]|[._][0-9]++b))";

    /** What can follow a name without changing the model's size. */
    private static final Pattern SUFFIX =
            Pattern.compile("latest|instruct|it|chat|base|thinking|exp|terminus|gguf|ud|[0-9]{4}|[kmsl01]|xl|xs");

    private static final List<Architecture> ALL = load();

    private static List<Architecture> load() {
        try (InputStream in = Objects.requireNonNull(Architecture.class.getResourceAsStream("architectures.tsv"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> of(line.split("\t", -1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Architecture of(String[] row) {
        List<String> names = List.of(row[0].split(",", -1));
        String pattern = names.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(name -> name.replace(".", "[._]").replace(" ", "[-_ ]?"))
                .collect(Collectors.joining("|", "(?<![a-z])(?:", ")" + END));
        KvCache cache = new KvCache(
                Double.parseDouble(row[4]) * 1_024,
                Double.parseDouble(row[5]) * 1_024,
                Long.parseLong(row[6]),
                Double.parseDouble(row[7]) * (1 << 20),
                row[9] + " layers",
                Long.parseLong(row[8]),
                Source.read("CoreLink's table of models"));
        return new Architecture(
                names.getFirst(), Pattern.compile(pattern), Double.parseDouble(row[1]) * 1e9, row[2], row[3], cache);
    }

    /** The model of this size in the family that a lowercase name has. */
    static Optional<Architecture> find(String name, double parameters) {
        return ALL.stream()
                .filter(model -> Math.abs(parameters / model.parameters - 1) <= TOLERANCE
                        && model.names.matcher(name).find())
                .findFirst();
    }

    /** The model that a name without a size means. Any other word, such as "mini", could be another size. */
    static Optional<Architecture> ofBareName(String name, boolean isOllama) {
        return ALL.stream()
                .filter(model -> model.bareName.equals("any") || model.bareName.equals(isOllama ? "ollama" : "hub"))
                .filter(model -> {
                    Matcher family = model.names.matcher(name);
                    return family.lookingAt()
                            && Stream.of(name.substring(family.end()).split("[-_ :.]", -1))
                                    .allMatch(word -> word.isEmpty()
                                            || SUFFIX.matcher(word).matches()
                                            || !Quantization.in(word).isEmpty());
                })
                .findFirst();
    }

    ParameterCount count() {
        return new ParameterCount(parameters, parameters, Source.guessed("the usual size of " + name));
    }
}
