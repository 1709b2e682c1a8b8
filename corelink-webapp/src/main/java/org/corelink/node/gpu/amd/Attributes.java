package org.corelink.node.gpu.amd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** The attributes of a device, each a small file in its folder. One that is missing, empty or unreadable is unknown. */
@Impure
record Attributes(Path folder) {
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,18}");

    /** The folder behind a symbolic link, so that its parents are the devices between it and the processor. */
    static Attributes ofLink(Path link) {
        try {
            return new Attributes(link.toRealPath());
        } catch (IOException e) {
            // It has just been removed.
            return new Attributes(link);
        }
    }

    boolean exists() {
        return Files.exists(folder);
    }

    /** Whether an empty listing of the directory really means that it is empty. */
    boolean isListable() {
        return Files.isDirectory(folder) && Files.isReadable(folder) && Files.isExecutable(folder);
    }

    /** Without surrounding white space; empty if unknown. */
    String text(String name) {
        return ProcFiles.beginning(folder.resolve(name)).replace("\0", "").strip();
    }

    /** A line of {@code uevent}: {@code DRIVER=amdgpu}. */
    String field(String key) {
        return text("uevent")
                .lines()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    @Nullable
    Long number(String name) {
        String text = text(name);
        return NUMBER.matcher(text).matches() ? Long.valueOf(text) : null;
    }

    /** A metric, given how many of the file's units are one of the metric's. */
    @Nullable
    Integer value(GpuMetric metric, String name, double unit) {
        Long number = number(name);
        return number == null ? null : metric.believed(number / unit);
    }
}
