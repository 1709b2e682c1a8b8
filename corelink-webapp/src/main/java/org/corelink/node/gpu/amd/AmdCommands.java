package org.corelink.node.gpu.amd;

import java.util.Map;

/**
 * Commands for the next step after a problem, by their names in the table of problems. They use the kernel's files, because many hosts have
 * no program of AMD.
 */
public final class AmdCommands {
    private static final String CARDS = "grep -sH . /sys/class/drm/card*/device/";
    private static final String LOG = "sudo dmesg | grep -i amdgpu";
    private static final String PROGRAMS = "sudo fuser -v /dev/kfd /dev/dri/renderD*";

    public static final Map<String, String> BY_NAME = Map.of(
            "{driver}",
            LOG,
            "{log}",
            LOG,
            "{reset}",
            "sudo amd-smi reset --gpureset --gpu {gpus}",
            "{memory}",
            CARDS + "ras/*_err_count",
            "{heat}",
            CARDS + "hwmon/hwmon*/temp*_input",
            "{power}",
            CARDS + "hwmon/hwmon*/power1_*",
            "{sensors}",
            CARDS + "hwmon/hwmon*/*_{input,average}",
            "{lanes}",
            CARDS + "current_link_width",
            "{programs}",
            PROGRAMS,
            "{openers}",
            PROGRAMS);

    private AmdCommands() {}
}
