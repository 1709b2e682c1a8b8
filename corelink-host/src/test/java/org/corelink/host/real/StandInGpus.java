package org.corelink.host.real;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A host's four GPUs: the stand-in driver {@code fake/nvml.c} as its NVML library. That file describes the keys. */
final class StandInGpus {
    static final int COUNT = 4;

    private static final String DIRECTORY = "/usr/lib/stand-in-nvml";
    private static final long MEMORY = 80L << 30;

    private final RealHost host;
    private final Map<String, Object> values = new TreeMap<>();

    StandInGpus(RealHost host) {
        this.host = host;
    }

    void installDriver() throws IOException {
        host.write(
                DIRECTORY + "/nvml.c",
                Files.readAllBytes(BootedHost.SOURCES.resolve("corelink-webapp/src/test/resources/fake/nvml.c")));
        // Where a real driver has the major number 195, the device files get an unassigned one, so that they lead to no
        // GPU.
        host.run("""
            rm -f /usr/bin/nvidia-smi /usr/lib/*/libnvidia-ml.so*
            cd %s
            gcc -shared -fPIC -Wl,-soname,libnvidia-ml.so.1 -o libnvidia-ml.so.1 nvml.c -ldl
            pwd >/etc/ld.so.conf.d/00-stand-in-nvml.conf
            ldconfig
            major=195
            ! grep -q '^195 ' /proc/devices || major=120
            for gpu in $(seq 0 %d); do mknod -m 666 "/dev/nvidia$gpu" c "$major" "$gpu"; done
            """.formatted(DIRECTORY, COUNT - 1));
        values.putAll(Map.of("driver", "580.95.05", "cuda", 13_000, "count", COUNT));
        for (int gpu = 0; gpu < COUNT; gpu++) {
            values.put(gpu + ".name", "NVIDIA H100 80GB HBM3");
            values.put(gpu + ".uuid", uuid(gpu));
            values.put(gpu + ".bus", "00000000:%02X:00.0".formatted(gpu + 1));
            values.put(gpu + ".minor", gpu);
            values.put(gpu + ".memory.total", MEMORY);
            values.put(gpu + ".temperature", 34);
            values.put(gpu + ".power.limit", 700_000);
            values.put(gpu + ".processes", 0);
            load(gpu, 0, 0);
        }
        save();
    }

    /** Replaces the library, as a package does. Running processes keep the old one, and new ones get a version mismatch. */
    void updateDriver() throws IOException {
        host.run("""
            cd %s
            printf 'driver 580.105.08\\ninit !18\\n' >updated
            sed 's/"machine"/"updated"/' nvml.c | gcc -x c -shared -fPIC -Wl,-soname,libnvidia-ml.so.1 -o new.so - -ldl
            mv new.so libnvidia-ml.so.1
            """.formatted(DIRECTORY));
    }

    /** Ends the mismatch as a reboot does, once CoreLink has restarted. */
    void finishUpdate() throws IOException {
        host.run("cd " + DIRECTORY
                + "; gcc -shared -fPIC -Wl,-soname,libnvidia-ml.so.1 -o new.so nvml.c -ldl; mv new.so"
                + " libnvidia-ml.so.1");
    }

    String uuid(int gpu) {
        return "GPU-%08x-0000-4000-8000-%012x".formatted(host.name().hashCode(), gpu);
    }

    List<String> uuids() {
        return IntStream.range(0, COUNT).mapToObj(this::uuid).toList();
    }

    /** Sets a value, such as {@code set("3.temperature", 90)}. */
    void set(String key, Object value) throws IOException {
        values.put(key, value);
        save();
    }

    /** The driver no longer supports this value. */
    void remove(String key) throws IOException {
        values.remove(key);
        save();
    }

    /** Lists one more compute process with 8 GiB on a GPU, which is then 90% utilized. */
    void addProcess(int gpu, long pid) throws IOException {
        long listed = values.keySet().stream()
                .filter(key -> key.startsWith(gpu + ".process."))
                .count();
        values.put(gpu + ".process." + listed, pid + " C " + (8L << 30));
        load(gpu, (listed + 1) * (8L << 30), 90);
        save();
    }

    /** The GPU has no processes and is idle again. */
    void clear(int gpu) throws IOException {
        values.keySet().removeIf(key -> key.startsWith(gpu + ".process."));
        load(gpu, 0, 0);
        save();
    }

    private void load(int gpu, long bytes, int percent) {
        values.put(gpu + ".memory.used", bytes);
        values.put(gpu + ".util.gpu", percent);
        values.put(gpu + ".util.memory", percent / 2);
        values.put(gpu + ".power", 70_000 + percent * 5_000);
    }

    private void save() throws IOException {
        host.write(
                DIRECTORY + "/machine",
                values.entrySet().stream()
                        .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                        .collect(Collectors.joining()));
    }
}
