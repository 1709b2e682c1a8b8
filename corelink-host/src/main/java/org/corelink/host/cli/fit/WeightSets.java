package org.corelink.host.cli.fit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.ForeignFile;

/** Sorts the files of one directory into models. A directory often has the same weights in several formats or precisions. */
@Impure
final class WeightSets {
    static final int MAX_FILES = 10_000;

    private static final String SAFETENSORS = ".safetensors";
    private static final String GGUF = ".gguf";

    /** In the order of preference. */
    private static final List<String> FORMATS = List.of(SAFETENSORS, GGUF, ".bin", ".pth", ".pt");

    /** The names under which Transformers looks for weights. */
    private static final List<String> STANDARD = List.of("model.safetensors", "pytorch_model.bin");

    private static final Pattern SHARD = Pattern.compile("[-_]([0-9]{1,6})-of-([0-9]{1,6})(?![0-9])");

    /** Shards without a total, such as {@code consolidated.00.pth} and {@code layers-7.safetensors}. */
    private static final Pattern NUMBERED = Pattern.compile("[-_.][0-9]{1,6}(?=\\.(?:safetensors|pth)$)");

    /** Files of a trainer, a tokenizer or a quantizer that have the suffix of weights. */
    private static final Pattern NO_WEIGHTS = Pattern.compile(
            "^(?:training_args|optimizer|scheduler|scaler|rng_state|tokenizer)|imatrix\\.gguf$|^imatrix");

    private final Path directory;

    /** The files of each model, by their name without the number of the shard. */
    private final Map<String, List<Path>> sets = new TreeMap<>();

    private final List<Path> projectors = new ArrayList<>();

    /**
     * All files of one model.
     *
     * @param projector the vision or audio encoder that llama.cpp loads with it
     * @param declaredBytes the size according to an index; 0 without one
     */
    record WeightSet(List<Path> files, Optional<Path> projector, double declaredBytes, List<String> notes) {}

    WeightSets(Path directory) throws IOException {
        this.directory = directory;
        List<Path> files = ForeignFile.list(directory, "[!.]*.{safetensors,gguf,bin,pth,pt}");
        if (files.size() > MAX_FILES) {
            throw new ModelFileException(
                    directory, "has more than 10,000 weight files. Move the model into a directory of its own.");
        }
        for (Path file : files) {
            String name = name(file).toLowerCase(Locale.ROOT);
            if (name.contains("mmproj") && name.endsWith(GGUF)) {
                projectors.add(file);
            } else if (!NO_WEIGHTS.matcher(name).find() && !isAdapter(file)) {
                sets.computeIfAbsent(key(file), _ -> new ArrayList<>()).add(file);
            }
        }
    }

    static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    static boolean isAdapter(Path file) {
        return name(file).startsWith("adapter_model") || name(file).startsWith("adapters.");
    }

    static boolean hasWeightSuffix(Path file) {
        return FORMATS.stream().anyMatch(name(file)::endsWith);
    }

    private static String key(Path file) {
        String key = SHARD.matcher(name(file)).replaceFirst("");
        return NUMBERED.matcher(key).replaceFirst("").replace(SAFETENSORS + SAFETENSORS, SAFETENSORS);
    }

    boolean isEmpty() {
        return sets.isEmpty() && STANDARD.stream().noneMatch(name -> Files.exists(indexOf(name)));
    }

    /** The one model of the directory. */
    WeightSet only() throws IOException {
        Predicate<String> exists = name -> sets.containsKey(name) || Files.exists(indexOf(name));
        for (String format : FORMATS) {
            List<String> keys =
                    sets.keySet().stream().filter(key -> key.endsWith(format)).toList();
            Optional<String> standard = STANDARD.stream()
                    .filter(name -> name.endsWith(format) && sets.containsKey(name))
                    .findFirst();
            if (standard.isPresent() || keys.size() == 1) {
                return complete(standard.orElseGet(keys::getFirst), true);
            }
            if (!keys.isEmpty()) {
                return complete(among(keys, exists), true);
            }
        }
        // Only the index has been downloaded.
        return complete(STANDARD.stream().filter(exists).findFirst().orElseThrow(), true);
    }

    private String among(List<String> keys, Predicate<String> exists) throws ModelFileException {
        Optional<String> indexed = STANDARD.stream()
                .filter(name -> exists.test(name) && keys.getFirst().endsWith(name.substring(name.indexOf('.'))))
                .findFirst();
        List<String> plain =
                keys.stream().filter(key -> !key.startsWith("consolidated")).toList();
        if (indexed.isPresent() || plain.size() == 1) {
            return indexed.orElseGet(plain::getFirst);
        }
        throw new ModelFileException(
                directory,
                "contains several models. Specify one file, such as "
                        + sets.getOrDefault(keys.getFirst(), List.of()).getFirst());
    }

    /** The model that a file belongs to. */
    WeightSet containing(Path file) throws IOException {
        if (!sets.containsKey(key(file))) {
            return new WeightSet(List.of(file), Optional.empty(), 0, List.of());
        }
        for (String standard : STANDARD) {
            if (Files.exists(indexOf(standard))
                    && index(indexOf(standard)).files().contains(name(file))) {
                return complete(standard, false);
            }
        }
        return complete(key(file), false);
    }

    private Path indexOf(String key) {
        return directory.resolve(key + ShardIndex.SUFFIX);
    }

    private static ShardIndex index(Path file) throws IOException {
        long size = ModelFile.size(file);
        try (InputStream in = RegularFile.open(file)) {
            return ShardIndex.read(file, in, size);
        }
    }

    private WeightSet complete(String key, boolean isOurChoice) throws IOException {
        List<Path> files = sets.getOrDefault(key, List.of());
        double declaredBytes = 0;
        boolean isIndexed = false;
        if (Files.exists(indexOf(key))) {
            ShardIndex index = index(indexOf(key));
            List<Path> listed = resolve(indexOf(key), index);
            List<String> missing = listed.stream()
                    .filter(file -> !Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                    .map(WeightSets::name)
                    .toList();
            // Quantized copies often carry the original's index, which names none of their files.
            isIndexed = missing.size() < listed.size() || files.isEmpty();
            if (isIndexed) {
                requireNone(missing, listed.size());
                files = listed;
                declaredBytes = index.totalBytes();
            }
        }
        if (!isIndexed) {
            requireAllShards(files);
        }
        List<String> notes = new ArrayList<>();
        Optional<Path> projector = key.endsWith(GGUF) ? projector(notes) : Optional.empty();
        if (isOurChoice) {
            unused(files).ifPresent(notes::add);
        }
        return new WeightSet(files, projector, declaredBytes, notes);
    }

    private List<Path> resolve(Path file, ShardIndex index) throws ModelFileException {
        try {
            return index.files().stream().map(directory::resolve).toList();
        } catch (InvalidPathException e) {
            throw ModelFileException.damaged(file, "invalid file names");
        }
    }

    private void requireAllShards(List<Path> files) throws ModelFileException {
        List<Matcher> shards = files.stream()
                .map(file -> SHARD.matcher(name(file)))
                .filter(Matcher::find)
                .toList();
        if (shards.isEmpty()) {
            return;
        }
        Set<Integer> totals =
                shards.stream().map(shard -> Integer.valueOf(shard.group(2))).collect(Collectors.toSet());
        if (totals.size() > 1 || shards.size() < files.size()) {
            throw new ModelFileException(
                    directory,
                    "has files from different downloads of " + key(files.getFirst()) + ". Remove the outdated ones.");
        }
        Set<Integer> present =
                shards.stream().map(shard -> Integer.valueOf(shard.group(1))).collect(Collectors.toSet());
        int first = present.contains(0) ? 0 : 1;
        int total = totals.iterator().next();
        Matcher shard = shards.getFirst();
        String example = name(files.getFirst());
        String number = "%0" + shard.group(1).length() + "d";
        requireNone(
                IntStream.range(first, first + total)
                        .filter(part -> !present.contains(part))
                        .mapToObj(part -> example.substring(0, shard.start(1))
                                + String.format(Locale.ROOT, number, part)
                                + example.substring(shard.end(1)))
                        .toList(),
                total);
    }

    private void requireNone(List<String> missing, int total) throws ModelFileException {
        if (!missing.isEmpty()) {
            throw new ModelFileException(
                    directory,
                    "is incomplete: " + missing.size() + " of " + total + " parts "
                            + (missing.size() == 1 ? "is" : "are") + " missing, such as " + missing.getFirst()
                            + ". Finish the download.");
        }
    }

    /** Repositories offer a projector in several precisions. Beside several models, it isn't clear which one it belongs to. */
    private Optional<Path> projector(List<String> notes) {
        Optional<Path> usual = projectors.stream()
                .filter(file -> name(file).toLowerCase(Locale.ROOT).contains("f16"))
                .findFirst()
                .or(() -> projectors.stream().findFirst());
        if (usual.isPresent()
                && sets.keySet().stream().filter(key -> key.endsWith(GGUF)).count() > 1) {
            notes.add(name(usual.get()) + " isn't counted, because it may belong to another model in this directory.");
            return Optional.empty();
        }
        return usual;
    }

    private Optional<String> unused(List<Path> used) {
        Set<Path> counted = Set.copyOf(used);
        List<Path> others = sets.values().stream()
                .flatMap(List::stream)
                .filter(file -> !counted.contains(file))
                .toList();
        return others.stream()
                .findFirst()
                .map(first -> "Other weight files aren't counted: " + name(first)
                        + (others.size() > 1 ? " and " + (others.size() - 1) + " more." : "."));
    }
}
