package org.corelink.node.gpu.nvml;

import java.util.Map;

/** Commands for the next step after a problem, by their names in the table of problems. */
public final class NvidiaCommands {
    public static final Map<String, String> BY_NAME = Map.ofEntries(
            Map.entry(
                    "{fabric}",
                    "sudo systemctl restart nvidia-fabricmanager || sudo journalctl -u nvidia-fabricmanager -n 20"),
            Map.entry("{license}", "sudo journalctl -u nvidia-gridd -n 20"),
            Map.entry("{ready}", "sudo nvidia-smi conf-compute -srs 1"),
            Map.entry("{nvlinks}", "nvidia-smi nvlink --status -i {gpu}"),
            Map.entry("{mig-profiles}", "sudo nvidia-smi mig -lgip -i {gpu}"),
            Map.entry("{allow-compute}", "sudo nvidia-smi -c DEFAULT -i {gpu}"),
            Map.entry(
                    "{lanes}", "nvidia-smi --query-gpu=index,pcie.link.width.current,pcie.link.width.max --format=csv"),
            Map.entry("{driver}", "nvidia-smi"),
            Map.entry("{log}", "sudo dmesg | grep -i -e nvrm -e xid"),
            // Persistence mode keeps the GPU open, and services that read it do so, too.
            Map.entry(
                    "{reset}",
                    "{stop}sudo nvidia-smi -pm 0; sudo nvidia-smi --gpu-reset -i {gpu}; sudo nvidia-smi -pm 1{start}"),
            Map.entry("{memory}", "nvidia-smi -q -d ECC,ROW_REMAPPER -i {gpu}"),
            Map.entry("{heat}", "nvidia-smi -q -d TEMPERATURE -i {gpu}"),
            Map.entry("{power}", "nvidia-smi -q -d PERFORMANCE -i {gpu}"),
            Map.entry("{sensors}", "nvidia-smi -q -d TEMPERATURE,POWER,CLOCK -i {gpu}"),
            Map.entry("{programs}", "nvidia-smi -i {gpu}"),
            // The number of the file can differ from that of the GPU.
            Map.entry("{openers}", "sudo fuser -v /dev/nvidia[0-9]*"));

    private NvidiaCommands() {}
}
