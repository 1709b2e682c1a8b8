package org.corelink.job.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.corelink.shared.JsonObject;
import org.corelink.shared.files.WriteLog;

/** The journal's files in memory, with the faults of real disks. */
final class SimulatedDisk implements JournalFiles {
    enum Mode {
        WORKING,
        /** Only {@code current} can be overwritten. */
        FULL,
        READ_ONLY,
        HUNG,
        /** Some lines reach the disk although the write fails, as in a power cut. */
        TEARING
    }

    Mode mode = Mode.WORKING;

    private final SortedMap<LocalDate, List<String>> days = new TreeMap<>();
    private final Random random;
    private List<String> current = List.of();

    SimulatedDisk(Random random) {
        this.random = random;
    }

    @Override
    public List<LocalDate> days() {
        return List.copyOf(days.keySet());
    }

    @Override
    public void read(LocalDate day, Consumer<JsonObject> reader) {
        days.get(day).stream().map(JsonObject::read).forEach(reader);
    }

    @Override
    public void readCurrent(Consumer<JsonObject> reader) {
        current.stream().map(JsonObject::read).forEach(reader);
    }

    @Override
    public void append(LocalDate day, byte[] bytes) throws IOException {
        require(mode == Mode.WORKING || mode == Mode.TEARING);
        List<String> lines = lines(bytes);
        days.computeIfAbsent(day, _ -> new ArrayList<>())
                .addAll(mode == Mode.WORKING ? lines : lines.subList(0, random.nextInt(lines.size() + 1)));
        require(mode == Mode.WORKING);
    }

    @Override
    public void overwriteCurrent(byte[] bytes) throws IOException {
        require(mode == Mode.WORKING || mode == Mode.FULL);
        current = lines(bytes);
    }

    private static List<String> lines(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).lines().toList();
    }

    private void require(boolean works) throws IOException {
        if (!works) {
            throw new IOException(mode.name());
        }
    }

    @Override
    public void delete(LocalDate day) {
        days.remove(day);
    }

    @Override
    public boolean attempt(WriteLog.Write write) {
        try {
            write.run();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public boolean withTimeout(BooleanSupplier call) {
        return mode != Mode.HUNG && call.getAsBoolean();
    }
}
