package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.cluster.fit.ContextLength;
import org.corelink.cluster.fit.FitAnswer;
import org.corelink.cluster.fit.ModelName;
import org.corelink.cluster.fit.ModelSize;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.cli.PortOptions.ConsolePortOption;
import org.corelink.host.cli.fit.LocalModels;
import org.corelink.host.cli.fit.ModelFiles;
import org.corelink.host.terminal.ClusterSource;
import org.corelink.host.terminal.ConsoleClient.ConsoleException;
import org.corelink.host.terminal.RoomList;
import org.corelink.host.terminal.Terminal;
import org.corelink.shared.files.ErrorText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code corelink fits}: prints an estimate of a model's memory, and the nodes with room for it. */
final class FitsCommand extends HostCommand {
    @Parameters(
            index = "0",
            paramLabel = "MODEL",
            description = "A model directory or file, an Ollama or Hugging Face name, or a size such as 70b-q4.")
    private Path model = Path.of("");

    /** The rest of a name that was typed without quotes. */
    @Parameters(index = "1..*", hidden = true)
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--context",
            paramLabel = "TOKENS",
            converter = Tokens.class,
            description = "Context length, such as 32k (default: 8k).")
    private @Nullable ContextLength context;

    @Mixin
    private final ConsolePortOption port = new ConsolePortOption();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(
            names = "--shared",
            hidden = true,
            description = "With the form --fits, also list GPUs that are in use. The verb always does.")
    private boolean shared;

    private List<ModelSize> sizes = List.of();

    /** Why the model's files can't be used. That is a failure, not a usage error. */
    private @Nullable IOException refusal;

    /** {@code 32k}, {@code 131072}. */
    static final class Tokens implements ITypeConverter<ContextLength> {
        @Override
        public ContextLength convert(String text) {
            return ContextLength.parse(text)
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + text + "' must be a number of tokens, such as 32k or 131072"));
        }
    }

    @Override
    void check(Host host) {
        boolean exists = Files.exists(model, LinkOption.NOFOLLOW_LINKS);
        if (exists && !words.isEmpty()) {
            throw invalid("Specify one model at a time. For a model in several files, one of them is enough");
        }
        if (!exists && isPath()) {
            throw invalid("'" + model + "' doesn't exist or isn't accessible. Check the path");
        }
        String name = (model + " " + String.join(" ", words)).strip();
        try {
            sizes = exists
                    ? List.of(ModelFiles.read(model))
                    : new LocalModels(host.process().user().home(), System.getenv()).estimate(name);
        } catch (IOException e) {
            refusal = e;
            return;
        }
        if (sizes.isEmpty()) {
            throw invalid("'" + name + "' is neither a file nor a downloaded model. " + ModelName.question(name));
        }
    }

    /** {@code Qwen/Qwen3-32B} is a name, unless there is a directory {@code Qwen}. */
    private boolean isPath() {
        return ModelName.isPath(model.toString()) || (model.getNameCount() > 1 && Files.isDirectory(model.getName(0)));
    }

    @Override
    ExitCode run(CommandContext commands) throws ConsoleException, IOException, StoreException, InterruptedException {
        Terminal terminal = commands.terminal();
        if (refusal != null) {
            terminal.printError(ErrorText.of(refusal));
            return ExitCode.FAILED;
        }
        RoomList list;
        ClusterSource source = new ClusterAccess(commands).open(port.number);
        try (var _ = source.client()) {
            FitAnswer answer = FitAnswer.of(
                    sizes.stream()
                            .map(size -> context == null ? size : size.with(context))
                            .toList(),
                    mib -> RoomList.request(source, mib, shared || !isFlagForm, !isFlagForm));
            list = new RoomList(answer, terminal.output(), Instant.now());
        }
        if (json) {
            terminal.print(list.json());
        } else if (isFlagForm && !shared) {
            printForScripts(terminal, list);
        } else {
            Stream.of(list.answerLines(), list.roomLines(true), list.estimateLines(), list.alternativeLines())
                    .filter(paragraph -> !paragraph.isEmpty())
                    .flatMap(paragraph -> Stream.concat(Stream.of(""), paragraph.stream()))
                    .skip(1)
                    .forEach(terminal::print);
        }
        return list.fits() ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Scripts expect one summary line, and take each further line of standard output for a node with room. */
    private static void printForScripts(Terminal terminal, RoomList main) {
        terminal.print(main.estimateLines().getFirst());
        main.estimateLines().stream().skip(1).forEach(terminal::printProgress);
        main.roomLines(false).forEach(terminal::print);
        (main.fits() ? main.noteLines() : main.answerLines()).forEach(terminal::printError);
        main.alternativeLines().forEach(terminal::printProgress);
    }
}
