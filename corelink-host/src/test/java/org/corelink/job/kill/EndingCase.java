package org.corelink.job.kill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A case of {@code endings/rule.txt}, which describes the format. It can write the {@code /proc} of each of its turns.
 *
 * @param lateTurn the first one after the grace period
 */
record EndingCase(String title, int lateTurn, List<Row> rows) {
    static final int TURNS = 19;
    static final int GROUP = 7;

    private static final int SIGTERM_MASK = 1 << 14;

    /** @param number tells it from the same process's other programs */
    record Row(int number, long pid, long parent, String turns, List<String> traits, String signal, String command) {
        boolean isAlive(int turn) {
            return covers(turns, turn);
        }

        boolean has(String trait, int turn) {
            if (traits.contains("training")
                    && List.of("first", "listed", "handles").contains(trait)) {
                return true;
            }
            return traits.stream()
                    .map(each -> each.split("@", 2))
                    .anyMatch(parts -> parts[0].equals(trait) && (parts.length == 1 || covers(parts[1], turn)));
        }

        boolean changesIn(int turn) {
            return isAlive(turn) != isAlive(turn - 1)
                    || has("writing", turn)
                    || has("chatty", turn)
                    || traits.stream()
                            .map(each -> each.split("@", 2)[0])
                            .anyMatch(trait -> has(trait, turn) != has(trait, turn - 1));
        }

        private static boolean covers(String range, int turn) {
            String[] ends = range.split("-", -1);
            return turn >= Integer.parseInt(ends[0]) && (ends[1].isEmpty() || turn <= Integer.parseInt(ends[1]));
        }
    }

    static List<EndingCase> all() throws IOException {
        List<EndingCase> cases = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/endings/rule.txt"))) {
            if (line.startsWith(" ")) {
                String[] cells = line.strip().split(" ++", 6);
                List<Row> rows = cases.getLast().rows;
                rows.add(new Row(
                        rows.size(),
                        Long.parseLong(cells[0]),
                        Long.parseLong(cells[1]),
                        cells[2],
                        List.of(cells[3].split(",", -1)),
                        cells[4],
                        cells[5]));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] parts = line.split(" @", -1);
                int lateTurn = parts.length > 1 ? Integer.parseInt(parts[1]) : TURNS + 1;
                cases.add(new EndingCase(parts[0], lateTurn, new ArrayList<>()));
            }
        }
        return cases;
    }

    /** Each as {@code "PID in TURN"}. */
    List<String> signals() {
        return rows.stream()
                .filter(row -> !row.signal.equals("-"))
                .map(row -> row.pid + " in " + row.signal)
                .toList();
    }

    List<Long> alive(int turn) {
        return rows.stream().filter(row -> row.isAlive(turn)).map(Row::pid).toList();
    }

    List<Long> with(String trait, int turn) {
        return rows.stream()
                .filter(row -> row.isAlive(turn) && row.has(trait, turn))
                .map(Row::pid)
                .toList();
    }

    /** Writes a turn's {@code /proc}, beside those of the turns before, which are named by their numbers. {@code pipe} is a named pipe, and {@code file} has ten bytes. */
    void write(Path proc, int turn, Path pipe, Path file) throws IOException {
        Files.createDirectories(proc);
        Files.writeString(proc.resolve("uptime"), turn < lateTurn ? "100.00 0\n" : "900.00 0\n");
        Files.writeString(proc.resolve("listed"), join(with("listed", turn)));
        for (Row row : rows) {
            Path directory = proc.resolve(Long.toString(row.pid));
            if (row.isAlive(turn) && turn > 0 && !hasChange(turn)) {
                Path before = proc.resolveSibling(Integer.toString(turn - 1)).resolve(Long.toString(row.pid));
                Files.createSymbolicLink(directory, before.toRealPath());
            } else if (row.isAlive(turn)) {
                writeProcess(directory, row, turn);
                writeOpenFiles(directory, row, turn, pipe, file);
            }
        }
    }

    private boolean hasChange(int turn) {
        return rows.stream().anyMatch(row -> row.changesIn(turn));
    }

    private void writeProcess(Path directory, Row row, int turn) throws IOException {
        int ignored = row.has("ignores", turn) ? SIGTERM_MASK : 0;
        int caught = row.has("handles", turn) ? SIGTERM_MASK : 0;
        long[] stat = new long[50];
        stat[1] = alive(turn).contains(row.parent) ? row.parent : 1;
        stat[2] = GROUP;
        stat[6] = row.has("fork", turn) ? 0x40 : 0;
        stat[19] = row.pid;
        stat[25] = 1_000L + row.number;
        stat[30] = ignored;
        stat[31] = caught;
        long written = row.has("writing", turn) ? 1_000_000L * turn : 0;
        List<Long> children = rows.stream()
                .filter(child -> child.isAlive(turn) && child.parent == row.pid)
                .map(Row::pid)
                .toList();
        Files.createDirectories(directory.resolve("task/" + row.pid));
        for (Map.Entry<String, String> each : Map.of(
                        "stat",
                        row.pid + " (name) S "
                                + join(Arrays.stream(stat).skip(1).boxed().toList()) + "\n",
                        "status",
                        "SigIgn:\t%x\nSigCgt:\t%x\n".formatted(ignored, caught),
                        "cmdline",
                        row.command.replace(' ', '\0').replace("from\0", "from ") + "\0",
                        "wchan",
                        row.has("waits", turn) ? "do_wait" : "0",
                        "io",
                        "rchar: 0\nwchar: " + (row.has("chatty", turn) ? 2_000L * turn : written) + "\nsyscr: 0\n",
                        "task/" + row.pid + "/children",
                        join(children))
                .entrySet()) {
            Files.writeString(directory.resolve(each.getKey()), each.getValue());
        }
    }

    private static void writeOpenFiles(Path directory, Row row, int turn, Path pipe, Path file) throws IOException {
        Path links = Files.createDirectory(directory.resolve("fd"));
        if (row.has("pipe", turn)) {
            Files.createSymbolicLink(links.resolve("0"), pipe);
        }
        Map<String, String> infos = Map.of(
                "reading", "pos:\t4\nflags:\t02100000\n",
                "tailing", "pos:\t10\nflags:\t0104000\n",
                "logging", "pos:\t4\nflags:\t0100001\n");
        for (Map.Entry<String, String> info : infos.entrySet()) {
            if (row.has(info.getKey(), turn)) {
                Files.createSymbolicLink(links.resolve("13"), file);
                Files.writeString(
                        Files.createDirectory(directory.resolve("fdinfo")).resolve("13"), info.getValue());
            }
        }
        if (row.has("amd", turn)) {
            Files.createSymbolicLink(links.resolve("4"), Path.of("/dev/kfd"));
        }
        if (row.has("cuda", turn) || row.has("queries", turn)) {
            Files.createSymbolicLink(links.resolve("4"), Path.of("/dev/nvidia0"));
            Files.createSymbolicLink(links.resolve("5"), Path.of("/dev/nvidia-uvm"));
            String context = row.has("cuda", turn) ? "/dev/nvidia-uvm\n" : "";
            Files.writeString(directory.resolve("maps"), "/usr/lib/libcuda.so.1\n" + context);
        }
    }

    private static String join(List<Long> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
        return title;
    }
}
