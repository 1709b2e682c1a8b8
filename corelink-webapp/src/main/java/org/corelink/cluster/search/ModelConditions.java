package org.corelink.cluster.search;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.cluster.fit.ModelName;
import org.corelink.cluster.search.Criterion.Operator;
import org.corelink.cluster.search.ModelCriterion.Cuda;
import org.corelink.cluster.search.ModelCriterion.Fits;
import org.corelink.cluster.search.ModelCriterion.Serves;

/** Reads the conditions about models. */
abstract class ModelConditions extends QueryGrammar<Criterion.Term> {
    /** Labels can have these names, too: {@code cuda=12}. */
    private static final Pattern OF_MODEL = Pattern.compile(
            "(?i)(serves|cuda|fits-shared|fits)(?: *(?<![a-z]=)([<>≥≤]=?|=[<>]|:)|(?<=fits|shared)( )(?=\\S))");

    /** {@code can run a 70b model}, or only the size: {@code 70b}. */
    private static final Pattern SIZE =
            Pattern.compile("(?i)(?:(?:can (?:i )?)?(?:take|run|fit|serve|host|room for) (?:an? )?)?"
                    + "((?:[0-9]{1,2}x)?[0-9]{1,4}(?:\\.[0-9])?b(?:-[\\w.-]{1,60})?)(?!\\S)");

    private static final Pattern NOUN = Pattern.compile("(?i) (?:model|llm)s?(?!\\S)");

    /** As Ollama names models: {@code llama3.3:70b}. */
    private static final Pattern TAG =
            Pattern.compile("(?i)([a-z][\\w./-]{0,63}+):(?:[0-9]{1,2}x)?[0-9]{1,4}(?:\\.[0-9])?b[\\w-]{0,40}+(?!\\S)");

    ModelConditions(String typed) {
        super(typed);
    }

    /** The conditions {@code serves:qwen}, {@code fits 70b q4} and {@code cuda>=13}. */
    Optional<ModelCriterion> ofModel() throws QueryException {
        Matcher words = OF_MODEL.matcher(text).region(at, text.length());
        if (!words.lookingAt()) {
            return Optional.empty();
        }
        int start = at;
        String name = words.group(1).toLowerCase(Locale.ROOT);
        String sign = Objects.requireNonNullElse(words.group(2), "");
        if (!name.equals(Cuda.NAME) && !sign.isEmpty() && !sign.equals(Operator.CONTAINS.sign())) {
            return Optional.empty();
        }
        at = words.end();
        if (!skipSpaces()) {
            throw new QueryException(at, "Add a value after \"" + words.group().strip() + "\"");
        }
        int place = at;
        String value = text.charAt(at) == TextCase.QUOTE ? quoted() : withoutPunctuation(bare());
        return switch (name) {
            case Serves.NAME -> Optional.of(new Serves(value));
            case Cuda.NAME -> Optional.of(new Cuda(Operator.at(sign, 0).orElseThrow(), cuda(value, place)));
            default ->
                fits(value, sign.isEmpty() ? start : -1, place)
                        .map(found -> new Fits(found.model(), found.size(), name.equals(Fits.SHARED_NAME)));
        };
    }

    /** A model size alone finds GPUs that have room for such a model, or serve one. A model with its tag finds the latter. */
    Optional<Criterion> ofModelName() throws QueryException {
        Matcher size = SIZE.matcher(text).region(at, text.length());
        if (size.lookingAt()) {
            int start = at;
            at = size.end();
            return fits(size.group(1), start, start).map(ModelConditions::asSize);
        }
        Matcher tag = TAG.matcher(text).region(at, text.length());
        if (tag.lookingAt() && !isKey(tag.group(1))) {
            at = tag.end();
            return Optional.of(new Serves(tag.group()));
        }
        return Optional.empty();
    }

    /** A synonym is written as its words, so they have to be read as a size again. */
    private static Criterion asSize(Fits fits) {
        return SIZE.matcher(fits.model()).matches() ? new Criterion.Synonym(fits.model(), fits) : fits;
    }

    /** Whether the word is a column or a label. */
    abstract boolean isKey(String word);

    private static CudaVersion cuda(String value, int place) throws QueryException {
        CudaVersion version = CudaVersion.parse(value);
        if (version == null) {
            throw new QueryException(place, "The CUDA version must be a number, such as cuda>=12.4");
        }
        return version;
    }

    /** @param start where the words begin if they can also be text; otherwise -1 */
    private Optional<Fits> fits(String first, int start, int place) throws QueryException {
        String model = first;
        int end = at;
        while (skipSpaces() && text.charAt(at) != TextCase.QUOTE) {
            String word = withoutPunctuation(bare());
            if (!ModelName.isPart(word)) {
                break;
            }
            model += "-" + word;
            end = at;
        }
        at = end;
        Optional<Fits> size = Fits.of(model);
        if (size.isEmpty() && start < 0) {
            throw new QueryException(place, "Include the number of parameters, such as fits 70b q4");
        }
        if (size.isEmpty()) {
            at = start;
            return Optional.empty();
        }
        Matcher noun = NOUN.matcher(text).region(at, text.length());
        at = noun.lookingAt() ? noun.end() : at;
        return size;
    }
}
