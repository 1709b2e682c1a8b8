package org.corelink.host.cli;

import java.nio.file.Path;
import java.util.List;
import org.corelink.server.config.ConsoleOption;
import org.corelink.server.config.DeclaredOption;
import org.corelink.server.config.OptionRecord;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options that records such as {@code ConsoleSettings} declare, as mixins of commands. */
final class DeclaredOptions {
    private DeclaredOptions() {}

    /** The options of a record, for a field with {@code @Mixin}. */
    static CommandSpec of(Class<?> type) {
        CommandSpec options = CommandSpec.create();
        OptionRecord.options(type).map(DeclaredOptions::option).forEach(options::addOption);
        return options;
    }

    private static OptionSpec option(DeclaredOption option) {
        ConsoleOption declaration = option.declaration();
        OptionSpec.Builder result = OptionSpec.builder(declaration.name())
                .paramLabel(declaration.value())
                .arity("1")
                .description(declaration.description());
        if (!declaration.standard().isEmpty()) {
            result.defaultValue(declaration.standard());
        }
        if (option.isList()) {
            result.type(List.class).splitRegex(",");
        }
        // The parser has a converter for all paths.
        return option.type() == Path.class
                ? result.type(Path.class).build()
                : result.converters(OptionValues.of(option)).build();
    }

    /** A record with the values of parsed options. */
    static <R> R read(Class<R> type, CommandSpec options) {
        return OptionRecord.create(
                type, option -> options.findOption(option.declaration().name()).getValue());
    }
}
