package org.corelink.server.config;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.gossip.Mode;
import org.corelink.shared.text.CsvField;
import org.jspecify.annotations.Nullable;

/**
 * An option of the console, and the text of its values. A type that is not listed here has a static method {@code parse}, which
 * reads the text of {@code toString}.
 *
 * @param component whose type is that of the value, or a List or an Optional of it
 */
public record DeclaredOption(ConsoleOption declaration, RecordComponent component) {
    private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.of(
            String.class, text -> text,
            int.class, Variables::wholeNumber,
            boolean.class, Variables::truth,
            Path.class, Variables::wholePath,
            Mode.class, GossipSettings::mode);

    /** The variable of a container. */
    public String variable() {
        String option = declaration.name();
        return declaration.variable().isEmpty()
                ? option.replace("--", "CORELINK_").replace('-', '_').toUpperCase(Locale.ROOT)
                : declaration.variable();
    }

    /** Whether the option may be repeated. */
    public boolean isList() {
        return component.getType() == List.class;
    }

    /** The type of a single value. */
    public Class<?> type() {
        return component.getGenericType() instanceof ParameterizedType container
                ? (Class<?>) container.getActualTypeArguments()[0]
                : component.getType();
    }

    /**
     * Reads a single value.
     *
     * @throws IllegalArgumentException with what is valid
     */
    public Object parse(String text) {
        Class<?> type = type();
        if (type == Duration.class) {
            return Duration.of(Variables.wholeNumber(text), unit());
        }
        Function<String, Object> parser = PARSERS.get(type);
        return parser == null
                ? OptionRecord.call(() -> type.getMethod("parse", String.class).invoke(null, text))
                : parser.apply(text);
    }

    /** The value in the variables, or the default value; null for none. */
    public @Nullable Object read(Variables variables) {
        if (isList()) {
            return variables.list(variable(), this::parse);
        }
        return variables.value(variable(), this::parse).orElseGet(this::standard);
    }

    private @Nullable Object standard() {
        return declaration.standard().isEmpty() ? null : parse(declaration.standard());
    }

    /** The content of the component. */
    Object content(@Nullable Object value) {
        if (component.getType() == Optional.class) {
            return Optional.ofNullable(value);
        }
        if (value != null) {
            return value;
        }
        if (isList()) {
            return List.of();
        }
        throw new IllegalStateException(declaration.name() + " needs a default value");
    }

    /** The content of the component as the text of a variable; empty for no value. */
    String text(Object content) {
        return switch (content) {
            case Optional<?> value -> value.map(this::text).orElse("");
            case List<?> values ->
                values.stream().map(this::text).map(CsvField::quoted).collect(Collectors.joining(","));
            case Boolean isSet -> isSet ? "yes" : "no";
            case Duration time -> Long.toString(time.dividedBy(unit().getDuration()));
            case Mode mode -> mode.word();
            case ConsolePath path -> path.text();
            default -> content.toString();
        };
    }

    private ChronoUnit unit() {
        return ChronoUnit.valueOf(declaration.value());
    }
}
