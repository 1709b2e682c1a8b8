package org.corelink.job.kill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.host.release.Shell;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The server and the client send the same signals in the same turns, given the same {@code /proc}. */
class EndingRuleTest {
    /** Runs the client's own loop. It only replaces the signals, the pauses and the server. Without the server's scripts, it finds its own. */
    private static final String CLIENT = """
        LC_ALL=C root=$0 turn=0
        exec 2>/dev/null
        source src/main/image/lib/job-signal
        source src/main/image/lib/job-ending
        kill() { [[ $2 != TERM || $turn == 0 ]] || for pid in "${@:4}"; do echo "$pid in $turn"; done; }
        pause() { :; }
        list_gpu_processes() { echo "$(<"$proc/listed")"; }
        find_members() { proc=$root/$((++turn)) && [[ -d $proc ]] && scan_members; }
        proc=$root/0 group=$4
        mapfile -t scripts <"$root/scripts"
        scan_members
        ((${#scripts[@]})) || find_scripts
        send_sigterm "$3"
        follow_job 120 "$1" "$2" "$3" '' '' "$4" "${scripts[@]}"
        """;

    @TempDir
    private Path directory;

    static List<EndingCase> cases() throws IOException {
        return EndingCase.all();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void bothSendTheSignalsOfTheTable(EndingCase given) throws Exception {
        Path pipe = directory.resolve("pipe");
        Path file = Files.writeString(directory.resolve("file"), "0123456789");
        assertThat(Shell.run("mkfifo", pipe.toString())).isEqualTo("\n0");
        for (int turn = 0; turn <= EndingCase.TURNS; turn++) {
            given.write(directory.resolve(Integer.toString(turn)), turn, pipe, file);
        }
        Path proc = showTurn(0);
        SignalOrder order = new SignalOrder(
                find(proc, given.with("first", 0)),
                find(proc, given.with("training", 0)),
                find(proc, given.with("later", 0)));
        Set<String> scripts =
                TrainingScript.ofJob(sources(proc, given.alive(0)), sources(proc, given.with("listed", 0)));

        assertThat(signalsOfServer(given, new EndingRule(proc, order, scripts)))
                .as("server")
                .containsExactlyInAnyOrderElementsOf(given.signals());
        assertThat(signalsOfClient(order, given.with("listed", 0).isEmpty() ? Set.of() : scripts))
                .as("client")
                .containsExactlyInAnyOrderElementsOf(given.signals());
    }

    private List<String> signalsOfServer(EndingCase given, EndingRule rule) throws IOException {
        List<String> signals = new ArrayList<>();
        for (int turn = 1; turn <= EndingCase.TURNS; turn++) {
            List<RunningProcess> members = find(showTurn(turn), given.alive(turn));
            for (RunningProcess process :
                    rule.due(members, Set.copyOf(given.with("listed", turn)), turn < given.lateTurn())) {
                signals.add(process.pid() + " in " + turn);
            }
        }
        return signals;
    }

    private List<String> signalsOfClient(SignalOrder order, Set<String> scripts) throws Exception {
        List<String> command = new ArrayList<>(List.of("bash", "-c", CLIENT, directory.toString()));
        for (List<RunningProcess> processes : List.of(order.trainings(), order.later(), order.first())) {
            command.add(processes.stream()
                    .map(process -> process.pid() + "." + process.start())
                    .collect(Collectors.joining(" ")));
        }
        command.add(Integer.toString(EndingCase.GROUP));
        // Arguments would lose their non-ASCII characters without a UTF-8 locale.
        Files.write(directory.resolve("scripts"), scripts);
        String output = Shell.run(command);
        assertThat(output).endsWith("\n0");
        return output.lines().filter(line -> line.contains(" in ")).toList();
    }

    private Path showTurn(int turn) throws IOException {
        Path proc = directory.resolve("proc");
        Files.deleteIfExists(proc);
        return Files.createSymbolicLink(proc, Path.of(Integer.toString(turn)));
    }

    private static List<RunningProcess> find(Path proc, List<Long> pids) {
        return pids.stream()
                .map(pid -> RunningProcess.find(proc, pid).orElseThrow())
                .toList();
    }

    private static List<LinuxProcess> sources(Path proc, List<Long> pids) {
        return pids.stream().map(pid -> LinuxProcess.of(proc, pid)).toList();
    }
}
