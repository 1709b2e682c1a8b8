package org.corelink.host.cli.fit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.fit.ContextLength;
import org.corelink.cluster.fit.KvCache;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.cluster.fit.ParameterCount;
import org.corelink.cluster.fit.Quantization;
import org.corelink.cluster.fit.Source;
import org.corelink.cluster.fit.Weights;
import org.corelink.host.cli.fit.WeightSets.WeightSet;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;

/** Makes an estimate from the files of one model: the weights from their sizes, and everything else from headers and configuration. */
@Impure
final class ModelReader {
    /** Without a header, a smaller file is an error page or a stub. */
    private static final long MIN_BLANK_BYTES = 1 << 20;

    /** An index counts only the tensors, so complete files are at least this part of its total. */
    private static final double MIN_OF_DECLARED = 0.98;

    /** More bits per parameter mean that the headers don't describe the whole file. */
    private static final double MAX_BITS = 65;

    private static final double USUAL_GGUF_BITS = 4.85;

    private final WeightSet set;
    private final Path first;
    private final List<String> notes;
    private double bytes;
    private double elements;
    private double packedBytes;
    private boolean hasAllHeaders = true;
    private Optional<Metadata> gguf = Optional.empty();

    private ModelReader(WeightSet set) {
        this.set = set;
        this.first = set.files().getFirst();
        this.notes = new ArrayList<>(set.notes());
    }

    static ModelSize read(WeightSet set) throws IOException {
        return new ModelReader(set).estimate();
    }

    private ModelSize estimate() throws IOException {
        for (Path file : set.files()) {
            add(ModelFile.open(file));
        }
        if (!hasAllHeaders && bytes < MIN_OF_DECLARED * set.declaredBytes()) {
            throw new ModelFileException(
                    first.toAbsolutePath().getParent(),
                    "is incomplete: it has " + ModelSize.size(bytes) + " of weights, but its index lists "
                            + ModelSize.size(set.declaredBytes()) + ". Finish the download.");
        }
        Optional<Metadata> config = gguf.isPresent() ? Optional.empty() : config();
        Weights weights = weights(config);
        Optional<KvCache> cache = gguf.isPresent()
                ? GgufCache.of(gguf.get())
                : config.isPresent() ? ConfigCache.of(config.get()) : Optional.empty();
        if (cache.isEmpty() && (gguf.isPresent() || config.isPresent())) {
            notes.add(WeightSets.name(gguf.or(() -> config).orElseThrow().file())
                    + " doesn't describe the layers in a way that CoreLink understands.");
        }
        return new ModelSize(
                weights, cache.orElseGet(() -> KvCache.guess(weights.parameters())), ContextLength.DEFAULT, notes);
    }

    private void add(ModelFile file) throws IOException {
        bytes += file.size();
        String name = WeightSets.name(file.path());
        if (file.isGguf()) {
            addGguf(file);
        } else if (file.isBlank() && file.size() >= MIN_BLANK_BYTES) {
            if (hasAllHeaders) {
                notes.add(name + " starts with zeros instead of a header. Its download may be unfinished.");
            }
            hasAllHeaders = false;
        } else if (name.endsWith(".gguf")) {
            throw ModelFileException.damaged(file.path(), "no GGUF header");
        } else if (name.endsWith(".safetensors") || !WeightSets.hasWeightSuffix(file.path())) {
            addSafetensors(file);
        } else {
            file.checkTorch();
            hasAllHeaders = false;
        }
    }

    private void addSafetensors(ModelFile file) throws IOException {
        try (InputStream in = RegularFile.open(file.path())) {
            SafetensorsHeader header = SafetensorsHeader.read(file.path(), in, file.size());
            if (header.isAdapter() && set.files().size() == 1) {
                throw ModelFileException.adapter(file.path(), "");
            }
            elements += header.elements();
            packedBytes += header.packedBytes();
        }
    }

    private void addGguf(ModelFile file) throws IOException {
        GgufHeader header = ggufHeader(file);
        elements += header.parameters();
        if (file.path().equals(first)) {
            requireModel(header);
            gguf = Optional.of(header.metadata());
        }
    }

    private static GgufHeader ggufHeader(ModelFile file) throws IOException {
        try (InputStream in = RegularFile.open(file.path())) {
            return GgufHeader.read(file.path(), in, file.size());
        }
    }

    private void requireModel(GgufHeader header) throws ModelFileException {
        Metadata metadata = header.metadata();
        String type = metadata.text("general.type");
        if (type.equals("adapter") || metadata.has("adapter.type")) {
            throw ModelFileException.adapter(first, metadata.text("general.base_model.0.name"));
        }
        if (List.of("mmproj", "projector").contains(type)
                || metadata.text("general.architecture").equals("clip")) {
            throw new ModelFileException(first, "is a projector (mmproj), not a model. Specify the model beside it.");
        }
        long parts = (long) metadata.count(1, "split.count");
        if (parts > set.files().size()) {
            throw new ModelFileException(
                    first,
                    "is one of " + parts
                            + " parts, and the others are missing. Download all parts, and keep their names.");
        }
        if (type.equals("imatrix") || (parts <= 1 && header.dataBytes() == 0)) {
            throw new ModelFileException(first, "contains no weights. Specify a model's directory or file.");
        }
    }

    private Optional<Metadata> config() throws IOException {
        Optional<Path> file = Stream.of("config.json", "params.json")
                .map(first::resolveSibling)
                .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS))
                .findFirst();
        if (file.isEmpty()) {
            if (!WeightSets.name(first).endsWith(".gguf")) {
                notes.add("There is no config.json beside the weights.");
            }
            return Optional.empty();
        }
        Optional<Metadata> config = PythonJson.read(file.get());
        if (config.isEmpty()) {
            notes.add(WeightSets.name(file.get()) + " isn't valid JSON, so it is ignored.");
        }
        return config;
    }

    private Weights weights(Optional<Metadata> config) throws IOException {
        double total = bytes;
        String files = set.files().size() == 1
                ? "the file's size"
                : "the sizes of " + set.files().size() + " files";
        if (set.projector().isPresent()) {
            total += projectorBytes(set.projector().get());
            files += ", plus " + WeightSets.name(set.projector().get());
        }
        double packedBits = config.map(ModelReader::packedBits).orElse(0.0);
        double parameters = elements + packedBytes * Byte.SIZE / (packedBits > 0 ? packedBits : 4);
        if (!hasAllHeaders || bytes * Byte.SIZE > MAX_BITS * parameters) {
            return withoutHeaders(total, Source.read(files), config);
        }
        Source source = packedBytes > elements / 100 && packedBits == 0
                ? Source.guessed("4 bits in the packed tensors")
                : Source.read(gguf.isPresent() ? "the GGUF header" : "the safetensors headers");
        double bits = bytes * Byte.SIZE / parameters;
        if (gguf.isEmpty() && bits > 30) {
            notes.add("The weights have 32 bits. Servers that load them with 16 bits need half as much for them.");
        }
        return new Weights(total, Source.read(files), parameters, source, bits, source);
    }

    private static long projectorBytes(Path path) throws IOException {
        ModelFile file = ModelFile.open(path);
        return file.isGguf() ? ggufHeader(file).dataBytes() : file.size();
    }

    /** The width of quantized weights according to the configuration; 0 if it has none. */
    private static double packedBits(Metadata config) {
        Metadata format = config.has("quantization_config")
                ? config.object("quantization_config")
                : config.object("text_config").object("quantization_config");
        boolean isFourBits = format.isTrue("load_in_4bit")
                || format.text("quant_method").contains("fp4")
                || format.text("quant_algo").contains("FP4");
        double grouped = format.object("config_groups")
                .object("group_0")
                .object("weights")
                .amount("num_bits");
        double bits = Stream.of(
                        format.amount("bits"),
                        grouped,
                        config.object("quantization").amount("bits"))
                .filter(each -> each >= 1 && each <= Byte.SIZE)
                .findFirst()
                .orElse(0.0);
        return bits == 0 && isFourBits ? 4 : bits;
    }

    /** Parameters and bits don't change the size here, but they tell the user whether these are the right files. */
    private Weights withoutHeaders(double total, Source files, Optional<Metadata> config) {
        Path directory = first.toAbsolutePath().getParent();
        boolean isGguf = gguf.isPresent() || WeightSets.name(first).endsWith(".gguf");
        String name = WeightSets.name(isGguf ? first : directory);
        double declared = config.map(ModelReader::packedBits).orElse(0.0);
        boolean isWide = config.filter(each -> (each.text("torch_dtype") + each.text("dtype")).contains("float32"))
                .isPresent();
        double usual = isGguf ? USUAL_GGUF_BITS : declared > 0 ? declared : isWide ? 32 : 16;
        double bits = Quantization.in(name).stream()
                .findFirst()
                .map(Quantization::bits)
                .orElse(usual);
        Optional<ParameterCount> named = ParameterCount.in(name).stream()
                .findFirst()
                .filter(count ->
                        bytes * Byte.SIZE / count.total() >= 1 && bytes * Byte.SIZE / count.total() < MAX_BITS);
        if (named.isPresent()) {
            double parameters = named.get().total();
            Source source = Source.guessed("size divided by parameters");
            return new Weights(total, files, parameters, named.get().source(), bytes * Byte.SIZE / parameters, source);
        }
        return new Weights(
                total,
                files,
                bytes * Byte.SIZE / bits,
                Source.guessed("size divided by bits"),
                bits,
                Source.guessed("typical of such files"));
    }
}
