package org.corelink.host.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.exec.ProgramResult;
import org.jspecify.annotations.Nullable;

/** Checks whether the GPU driver works, and whether a container can use the GPUs. */
final class GpuFindings {
    private static final Pattern GPU = Pattern.compile("^GPU \\d+: (.*?)(?: \\(UUID: .*)?$", Pattern.MULTILINE);
    private static final String DRIVER = "NVIDIA driver";
    private static final String TOOLKIT = "GPU toolkit";
    private static final String RUNTIME = "GPUs in Docker";
    private static final String WITHOUT = "If this node has no GPUs, run: corelink start --no-gpu";

    private static final String BUSY =
            "This node is busy, or the driver is hung. If it happens again, check dmesg and reboot. To start without"
                    + " GPUs, run: corelink start --no-gpu";

    private GpuFindings() {}

    static List<Finding> of(HostFacts facts) {
        if (!facts.gpus().others().isEmpty()) {
            return List.of(forHost(facts));
        }
        List<Finding> findings = new ArrayList<>();
        findings.add(driver(facts.gpus().list()));
        findings.add(toolkit(facts.gpus().toolkit()));
        if (facts.docker().isAnswering()) {
            findings.add(runtime(facts));
        }
        @Nullable ProgramResult inside = facts.docker().containerGpus();
        if (inside instanceof ProgramResult.TimedOut) {
            findings.add(Finding.warn(Finding.CONTAINER, inside.failure() + ".", BUSY));
        } else if (inside != null && !inside.isSuccess() && facts.gpus().list().isSuccess()) {
            findings.add(Finding.fail(
                    Finding.CONTAINER,
                    "The container lost access to its GPUs. This often happens after 'systemctl daemon-reload'.",
                    "Run 'corelink restart'. If you created it with docker run, prevent this by adding:"
                            + " --device-cgroup-rule 'c 195:* rw'"));
        }
        return findings;
    }

    /** Without a container, CoreLink also starts if the driver doesn't work. */
    static Finding forHost(HostFacts facts) {
        List<String> others = facts.gpus().others();
        if (!others.isEmpty()) {
            return Finding.ok("GPUs", String.join(", ", others) + " (no extra packages needed)");
        }
        Finding driver = driver(facts.gpus().list());
        return driver.severity() == Finding.Severity.OK
                ? driver
                : Finding.warn(
                        DRIVER,
                        driver.text(),
                        "If this node has an NVIDIA GPU, install its driver and reboot. To try CoreLink without one,"
                                + " run: corelink demo");
    }

    private static Finding driver(ProgramResult list) {
        if (list instanceof ProgramResult.NotInstalled) {
            return Finding.fail(
                    DRIVER,
                    "nvidia-smi isn't installed.",
                    "Install the driver with 'sudo ubuntu-drivers install'. " + WITHOUT);
        }
        if (list instanceof ProgramResult.TimedOut) {
            return Finding.warn(DRIVER, list.failure() + ".", BUSY);
        }
        if (!list.isSuccess()) {
            String words = list.failure() + " " + list.text();
            return Finding.fail(
                    DRIVER,
                    words.strip(),
                    "If you just upgraded the driver, reboot once the running jobs finish. " + WITHOUT);
        }
        Map<String, Long> models = GPU.matcher(list.text())
                .results()
                .collect(Collectors.groupingBy(gpu -> gpu.group(1), TreeMap::new, Collectors.counting()));
        return models.isEmpty()
                ? Finding.fail(DRIVER, "The driver doesn't list any GPUs.", WITHOUT)
                : Finding.ok(
                        DRIVER,
                        models.entrySet().stream()
                                .map(model -> model.getValue() + " x " + model.getKey())
                                .collect(Collectors.joining(", ")));
    }

    private static Finding toolkit(ProgramResult toolkit) {
        if (toolkit.isSuccess()) {
            return Finding.ok(TOOLKIT, toolkit.text().lines().findFirst().orElse("nvidia-ctk is installed"));
        }
        String advice = "install nvidia-container-toolkit:"
                + " https://docs.nvidia.com/datacenter/cloud-native/container-toolkit/latest/install-guide.html";
        // An older toolkit works without this program.
        return toolkit instanceof ProgramResult.NotInstalled
                ? Finding.warn(TOOLKIT, "nvidia-ctk isn't installed.", "If the container sees no GPUs, " + advice)
                : Finding.warn(TOOLKIT, toolkit.failure() + ".", "If the container sees no GPUs, " + advice);
    }

    private static Finding runtime(HostFacts facts) {
        if (List.of(facts.docker().runtimes().text().split(" ", -1)).contains("nvidia")) {
            return Finding.ok(RUNTIME, "available through the nvidia runtime");
        }
        if (facts.docker().runtimes() instanceof ProgramResult.TimedOut late) {
            return Finding.warn(RUNTIME, late.failure() + ".", "Check again when this node is less busy.");
        }
        ProgramResult folders = facts.docker().cdiFolders();
        if (folders.isSuccess()
                && !folders.text().isEmpty()
                && facts.gpus().cdi().text().contains("nvidia.com/gpu=")) {
            return Finding.ok(RUNTIME, "available through CDI");
        }
        // GPUs may still work, because Docker also detects nvidia-container-runtime-hook.
        return Finding.warn(
                RUNTIME,
                "Docker has no nvidia runtime and no CDI devices.",
                "If the container sees no GPUs, run 'sudo nvidia-ctk runtime configure --runtime=docker' and restart"
                        + " Docker. That stops all containers.");
    }
}
