package org.corelink.node.gpu.amd;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.node.gpu.FakeSysfs;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.SysfsPcie;

/** {@code /sys} and {@code /proc} of a host with GPUs of AMD, as the kernel's documentation describes them. */
final class FakeAmdHost {
    private final Path root;
    private final Path sys;
    private final Path proc;
    private final FakeSysfs pci;
    private long nanos;

    FakeAmdHost(Path root) throws IOException {
        this.root = root;
        sys = root.resolve("sys");
        proc = root.resolve("proc");
        pci = new FakeSysfs(sys);
        write(proc.resolve("sys/kernel/osrelease"), "6.12.48-amd64\n");
        write(proc.resolve("1/fd/0"), "");
        write(root.resolve("amdgpu.ids"), """
            # device_id, revision_id, product_name
            1.0.0
            744C,\tC8,\tAMD Radeon RX 7900 XTX
            744C,\tCC,\tAMD Radeon RX 7900 XT
            150E,\tC4,\tAMD Radeon 890M Graphics
            """);
    }

    /** Begins to read it. */
    AmdGpuSource open() {
        return open(true);
    }

    /** @param seesAll whether CoreLink runs in the process namespace of the host */
    AmdGpuSource open(boolean seesAll) {
        GpuSurroundings host = GpuSurroundings.of(
                new SysfsPcie(pci.devices(), "amdgpu"),
                pid -> GpuProcess.Owner.ofProgram("lisa", pid == 1_200 ? "Xorg" : "p" + pid, null));
        GpuSurroundings surroundings =
                new GpuSurroundings(host.pcie(), host.owners(), seesAll, host.cards(), host.isReleased());
        return new AmdGpuSource(
                sys, proc, new AmdNames(List.of(root.resolve("amdgpu.ids"))), surroundings, () -> nanos);
    }

    /** Time passes. */
    void after(int seconds) {
        nanos += seconds * 1_000_000_000L;
    }

    /** A card in a slot with 8 lanes. It has a switch of its own, and a link of 16 lanes behind it. */
    FakeAmdHost addRadeon(int number) throws IOException {
        String bus = "%02x".formatted(4 * number);
        String port = "0000:00:%02x.0".formatted(number);
        String outer = port + "/0000:" + bus + ":00.0";
        pci.add(port, "16.0 GT/s PCIe", "8");
        pci.add(outer, "16.0 GT/s PCIe", "16");
        pci.device("0000:%s:00.0".formatted(bus), AmdInventory.VENDOR, "0x060400");
        String slot = "0000:%02x:00.0".formatted(4 * number + 2);
        pci.add(outer + "/" + slot, "32.0 GT/s PCIe", "16").device(slot, AmdInventory.VENDOR, "0x030000");
        pci.bind(slot, "amdgpu");
        set("0000:%s:00.0".formatted(bus), "current_link_speed", "2.5 GT/s PCIe");
        set("0000:%s:00.0".formatted(bus), "current_link_width", "8");
        Path drm = Files.createDirectories(sys.resolve("class/drm/card" + number));
        Files.createSymbolicLink(
                drm.resolve("device"), pci.devices().resolve(slot).toRealPath());
        Files.createDirectories(sys.resolve("class/drm/card%d-DP-1/device".formatted(number)));
        set(slot, "uevent", "DRIVER=amdgpu\nPCI_CLASS=30000\nPCI_ID=1002:744C\nPCI_SLOT_NAME=" + slot);
        radeon().forEach((name, value) -> set(slot, name, value));
        limits(slot, 0);
        return this;
    }

    private static Map<String, String> radeon() {
        return Map.ofEntries(
                Map.entry("revision", "0xc8"),
                Map.entry("product_name", ""),
                Map.entry("unique_id", "43cc1b0a2f1e7d55"),
                Map.entry("vbios_version", "113-D7020100-102"),
                Map.entry("power/control", "auto"),
                Map.entry("power/runtime_status", "active"),
                Map.entry("gpu_busy_percent", "97"),
                Map.entry("mem_busy_percent", "41"),
                Map.entry("mem_info_vram_total", "25753026560"),
                Map.entry("mem_info_vram_used", "12884901888"),
                Map.entry("mem_info_gtt_total", "33554432000"),
                Map.entry("mem_info_gtt_used", "1048576000"),
                Map.entry("hwmon/hwmon4/name", "amdgpu"),
                Map.entry("hwmon/hwmon4/temp1_label", "edge"),
                Map.entry("hwmon/hwmon4/temp1_input", "61000"),
                Map.entry("hwmon/hwmon4/temp1_crit", "100000"),
                Map.entry("hwmon/hwmon4/temp1_emergency", "105000"),
                Map.entry("hwmon/hwmon4/temp2_label", "junction"),
                Map.entry("hwmon/hwmon4/temp2_input", "84000"),
                Map.entry("hwmon/hwmon4/temp2_crit", "110000"),
                Map.entry("hwmon/hwmon4/power1_average", "338000000"),
                Map.entry("hwmon/hwmon4/power1_cap", "339000000"),
                Map.entry("hwmon/hwmon4/power1_cap_default", "339000000"),
                Map.entry("hwmon/hwmon4/power1_cap_min", "305000000"),
                Map.entry("hwmon/hwmon4/power1_cap_max", "390000000"),
                Map.entry("hwmon/hwmon4/fan1_input", "1600"),
                Map.entry("hwmon/hwmon4/fan1_max", "3200"),
                Map.entry("hwmon/hwmon4/freq1_input", "2371000000"),
                Map.entry("hwmon/hwmon4/freq2_input", "1249000000"));
    }

    /** The firmware's table of a card, with the limits that slow it down as bits. */
    FakeAmdHost limits(String slot, long bits) throws IOException {
        ByteBuffer table = ByteBuffer.allocate(120).order(ByteOrder.LITTLE_ENDIAN);
        table.putShort((short) 120).put((byte) 1).put((byte) 3).putLong(112, bits);
        Files.write(pci.devices().resolve(slot).resolve("gpu_metrics"), table.array());
        return this;
    }

    /** The GPU becomes a part of the processor. */
    FakeAmdHost integrate(String slot) throws IOException {
        Files.write(pci.devices().resolve(slot).resolve("gpu_metrics"), new byte[] {8, 1, 3, 0});
        return set(slot, "uevent", "DRIVER=amdgpu\nPCI_ID=1002:150E\nPCI_SLOT_NAME=" + slot)
                .set(slot, "revision", "0xc4");
    }

    /** Sets an attribute of a device. */
    FakeAmdHost set(String slot, String name, String value) {
        return write(pci.devices().resolve(slot).resolve(name), value + "\n");
    }

    /** Takes attributes away; a folder with all that it contains. */
    FakeAmdHost remove(String slot, String... names) throws IOException {
        for (String name : names) {
            try (var files = Files.walk(pci.devices().resolve(slot).resolve(name))) {
                for (Path file :
                        files.sorted(java.util.Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        return this;
    }

    /** A program that computes by ROCm, and sees all GPUs. The kernel's number of a GPU is its bus times a thousand. */
    FakeAmdHost compute(long pid, int bus, long bytes) {
        Path kfd = sys.resolve("class/kfd/kfd");
        write(kfd.resolve("topology/nodes/0/gpu_id"), "0\n");
        for (int each : List.of(6, 10)) {
            Path node = kfd.resolve("topology/nodes/" + each);
            write(node.resolve("gpu_id"), each * 1_000 + "\n");
            write(node.resolve("properties"), "simd_count 192\nlocation_id " + (each << 8) + "\ndomain 0\n");
            write(kfd.resolve("proc/" + pid + "/vram_" + each * 1_000), (each == bus ? bytes : 4_096) + "\n");
        }
        return write(kfd.resolve("proc/" + pid + "/queues/0/gpuid"), bus * 1_000 + "\n");
    }

    /** One more entry in the topology of ROCm, with a queue of this process and 1 GiB of its memory. */
    FakeAmdHost partition(long pid, int id, String properties) {
        Path node = sys.resolve("class/kfd/kfd/topology/nodes/" + id);
        write(node.resolve("gpu_id"), id + "\n").write(node.resolve("properties"), properties + "\n");
        write(computing(pid, "vram_" + id), (1 << 30) + "\n");
        return write(computing(pid, "queues/" + id + "/gpuid"), id + "\n");
    }

    /** A program that has the device of a GPU open, twice. */
    FakeAmdHost draw(long pid, String slot, long kib) throws IOException {
        Path process = proc.resolve(Long.toString(pid));
        Files.createDirectories(process.resolve("fd"));
        for (int file = 7; file < 9; file++) {
            Files.createSymbolicLink(process.resolve("fd/" + file), Path.of("/dev/dri/renderD128"));
            write(process.resolve("fdinfo/" + file), """
                pos:\t0
                drm-driver:\tamdgpu
                drm-client-id:\t31
                drm-pdev:\t%s
                drm-memory-vram:\t%d KiB
                drm-engine-gfx:\t1234 ns
                """.formatted(slot, kib));
        }
        return this;
    }

    /** A program or its child has opened a GPU as client {@code id}, and given it no work this way, as those of ROCm do with all GPUs. */
    FakeAmdHost openGpu(long pid, int id, String slot, long kib) throws IOException {
        Path process = proc.resolve(Long.toString(pid));
        Files.createDirectories(process.resolve("fd"));
        Files.createSymbolicLink(process.resolve("fd/" + id), Path.of("/dev/dri/renderD" + id));
        return write(process.resolve("fdinfo/" + id), """
            pos:\t0
            drm-driver:\tamdgpu
            drm-client-id:\t%d
            drm-pdev:\t%s
            drm-memory-vram:\t%d KiB
            """.formatted(id, slot, kib));
    }

    /** A file of a program in the kernel's list of those that compute by ROCm. */
    Path computing(long pid, String file) {
        return sys.resolve("class/kfd/kfd/proc/" + pid).resolve(file);
    }

    /** CoreLink does not run as root, and sees only the files of its user. */
    FakeAmdHost hideFiles() throws IOException {
        Files.delete(proc.resolve("1/fd/0"));
        return this;
    }

    private FakeAmdHost write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
            return this;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
