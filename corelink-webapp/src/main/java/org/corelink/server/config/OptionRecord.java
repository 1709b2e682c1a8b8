package org.corelink.server.config;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts options of the console to records and back. A record can contain other records. */
public final class OptionRecord {
    private OptionRecord() {}

    /** A call by reflection. */
    interface Call<T> {
        T run() throws ReflectiveOperationException;
    }

    /** All options of a record, in their order. */
    public static Stream<DeclaredOption> options(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .flatMap(part -> option(part).map(Stream::of).orElseGet(() -> options(part.getType())));
    }

    /**
     * Creates a record.
     *
     * @param values the value of each option, a list for several ones, or null for none
     * @throws IllegalArgumentException if the record refuses them
     */
    public static <R> R create(Class<R> type, Function<DeclaredOption, @Nullable Object> values) {
        RecordComponent[] parts = type.getRecordComponents();
        Class<?>[] types = Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] content = Arrays.stream(parts)
                .map(part -> option(part)
                        .map(option -> option.content(values.apply(option)))
                        .orElseGet(() -> create(part.getType(), values)))
                .toArray();
        return call(() -> type.getConstructor(types).newInstance(content));
    }

    /** The variables of a container with the options in a record. */
    static Map<String, String> variables(Object values) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (RecordComponent part : values.getClass().getRecordComponents()) {
            Object content = call(() -> part.getAccessor().invoke(values));
            option(part)
                    .ifPresentOrElse(
                            option -> variables.put(option.variable(), option.text(content)),
                            () -> variables.putAll(variables(content)));
        }
        variables.values().removeIf(String::isEmpty);
        return variables;
    }

    private static Optional<DeclaredOption> option(RecordComponent part) {
        return Optional.ofNullable(part.getAnnotation(ConsoleOption.class))
                .map(declaration -> new DeclaredOption(declaration, part));
    }

    /** The result of a call, or its IllegalArgumentException. */
    static <T> T call(Call<T> call) {
        try {
            return call.run();
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof IllegalArgumentException invalid ? invalid : new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
