package org.corelink.host.cli;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code corelink completion}: prints a script that completes commands, options, node names and job IDs in bash and zsh. */
@Command(
        description = "To turn on completion, add the example to your ~/.bashrc or ~/.zshrc.",
        footer = "source <(corelink completion)")
final class CompletionCommand extends HostCommand {
    /** Node names come from the network, so they never go through {@code compgen -W}, which would expand them. */
    private static final String SCRIPT = """
        # corelink completion for bash and zsh: source <(corelink completion)
        if [ -n "${ZSH_VERSION-}" ]; then
            whence compdef >/dev/null || { autoload -U +X compinit && compinit; }
            autoload -U +X bashcompinit && bashcompinit
        fi
        # Sets options, and argument to what the command takes. Fails if $1 is not a command.
        _corelink_command() {
            [ "$1" != --wait ] || return 1
                case ${1#--} in
        @COMMANDS@
                help) options='' argument='all @VERBS@' ;;
                version) options='' argument=:none ;;
                *) return 1 ;;
            esac
        }
        # Sets value to what the option takes. Fails if $1 takes nothing.
        _corelink_value() {
            case $1 in
        @VALUES@
                *) return 1 ;;
            esac
        }
        _complete_corelink() {
            local current=${COMP_WORDS[COMP_CWORD]} options='' argument='' value='' prefix='' option='' word line i
            for ((i = 1; i < COMP_CWORD; i++)); do
                word=${COMP_WORDS[i]}
                if [ -n "$option" ]; then
                    # Bash splits --option=value into three words.
                    [ "$word" = = ] || option=''
                elif [ "$word" = -- ] && [ "$argument" = :command ]; then
                    options=''
                elif [ -z "$argument" ] && _corelink_command "$word"; then
                    :
                elif _corelink_value "$word"; then
                    option=$word
                elif [ "$argument" = :command ] && [[ $word != -* && $word == *[!0-9]* ]]; then
                    options='' argument=:file
                    break
                fi
            done
            if [ -n "$option" ]; then
                _corelink_value "$option"
                [ "$current" != = ] || current=''
            elif [[ $current == --*=* ]] && _corelink_value "${current%%=*}"; then
                prefix=${current%%=*}= current=${current#*=}
            elif [[ $current == -* ]]; then
                value=${options:-:none}
                [ -n "$argument" ] || value='@FLAGS@'
            else
                value=${argument:-@VERBS@}
                [ "$value" != :none ] || value=${options:-:none}
            fi
            COMPREPLY=()
            case $value:$current in
                :file:* | :command:*/*) return 0 ;;
            esac
            [ -n "${ZSH_VERSION-}" ] || compopt +o default 2>/dev/null
            while IFS= read -r line; do
                [[ -z $line || $line != "$current"* ]] || COMPREPLY+=("$prefix$line")
            done < <(
                case $value in
                    :none) ;;
                    :node) @CORELINK@ nodes --names </dev/null 2>/dev/null | grep -x '[A-Za-z0-9._-]*' ;;
                    :job) @CORELINK@ jobs mine --json </dev/null 2>/dev/null | grep -o '"shortId":"[A-Za-z0-9._/-]*"' | cut -d'"' -f4 ;;
                    :interface) command ls /sys/class/net ;;
                    :command) compgen -c -- "$current" ;;
                    *) printf '%s\\n' "$value" | tr ' ' '\\n' ;;
                esac
            )
        }
        complete -o default -F _complete_corelink corelink ./corelink
        """;

    @Override
    ExitCode run(CommandContext context) {
        List<String> verbs = Stream.concat(
                        Arrays.stream(Subcommand.values()).map(Subcommand::verb),
                        Stream.of(Invocation.HELP, Invocation.VERSION))
                .toList();
        Stream<String> flags = Stream.concat(
                Arrays.stream(Subcommand.values())
                        .filter(Subcommand::hasFlagForm)
                        .flatMap(command -> command.verbs().stream()),
                Stream.of(Invocation.HELP, Invocation.VERSION));
        SCRIPT.replace("@COMMANDS@", commandCases())
                .replace("@VALUES@", valueCases())
                .replace("@VERBS@", String.join(" ", verbs))
                .replace("@FLAGS@", flags.map("--"::concat).collect(Collectors.joining(" ")))
                .replace("@CORELINK@", "\"${COMP_WORDS[0]/#\\~/$HOME}\"")
                .lines()
                .forEach(context.terminal()::print);
        return ExitCode.DONE;
    }

    private static String commandCases() {
        return Arrays.stream(Subcommand.values())
                .map(command -> {
                    CommandSpec spec = command.spec();
                    String options = spec.options().stream()
                            .filter(option -> !option.hidden())
                            .map(OptionSpec::longestName)
                            .collect(Collectors.joining(" "));
                    List<? extends ArgSpec> parameters = HelpText.visibleParameters(spec);
                    String argument = command == Subcommand.RUN
                            ? ":command"
                            : parameters.isEmpty() ? ":none" : candidates(parameters.getFirst());
                    return "        " + String.join(" | ", command.verbs()) + ") options='" + options + "' argument="
                            + argument + " ;;";
                })
                .collect(Collectors.joining("\n"));
    }

    private static String valueCases() {
        Map<String, Set<String>> options = new TreeMap<>();
        Arrays.stream(Subcommand.values())
                .flatMap(command -> command.spec().options().stream())
                .filter(option -> option.arity().min() > 0)
                .forEach(option -> options.computeIfAbsent(candidates(option), _ -> new TreeSet<>())
                        .addAll(List.of(option.names())));
        return options.entrySet().stream()
                .map(each -> "        " + String.join(" | ", each.getValue()) + ") value='" + each.getKey() + "' ;;")
                .collect(Collectors.joining("\n"));
    }

    /** The possible values, or a colon and the kind of value. */
    private static String candidates(ArgSpec argument) {
        return switch (argument instanceof OptionSpec option ? option.longestName() : "") {
            case "--gossip" -> "unencrypted mixed encrypted";
            case "--tls-min" -> "1.2 1.3";
            case "--export" -> "all merge none";
            case "--people" -> "yes no";
            case "--queue" -> "builtin slurm";
            case "--queue-order" -> "fair fifo";
            case "--login-links" -> "auto yes no";
            case "--interface" -> ":interface";
            case "--ntp-server" -> ":none";
            default ->
                switch (argument.paramLabel()) {
                    case "NODE", "HOST", "HOST[:PORT]", "SEARCH" -> ":node";
                    case "ID", "ID|SEARCH" -> ":job";
                    case "FILE", "DIR", "MODEL" -> ":file";
                    default -> ":none";
                };
        };
    }
}
