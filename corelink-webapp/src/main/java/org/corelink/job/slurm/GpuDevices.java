package org.corelink.job.slurm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.source.DeviceNodes;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.LocalReply;

/** This node's GPUs as Slurm has to know them, for {@code corelink setup}. Other releases read this too. */
@Impure
public final class GpuDevices {
    private GpuDevices() {}

    /** Prints a line with the device file and the type of each GPU, or fails with the reason why Slurm can't get all of them. */
    public static LocalReply describe(ClusterView view) {
        Optional<NodeState> self = view.self().map(NodeView::state).filter(NodeState::hasReadGpus);
        if (self.isEmpty()) {
            return LocalReply.failure(CommandException.UNAVAILABLE, "CoreLink hasn't read its GPUs yet. Try again.");
        }
        DeviceNodes devices = new DeviceNodes(Path.of("/"));
        List<Gpu> gpus = self.get().gpus();
        if (self.get().hasGpuTrouble() && (!gpus.isEmpty() || devices.hasDriver())) {
            return LocalReply.failure(
                    CommandException.FAILED,
                    "Its GPUs can't be read (" + self.get().gpuProblem() + "). Fix the driver first.");
        }
        List<String> lines = new ArrayList<>();
        devices.byFile(gpus).forEach((file, gpu) -> {
            if (file.startsWith(DeviceNodes.NVIDIA)
                    && Files.exists(Path.of(file))
                    && !gpu.inventory().mig().isEnabled()) {
                lines.add(file + " " + gpu.model());
            }
        });
        if (lines.size() != gpus.size()) {
            return LocalReply.failure(
                    CommandException.FAILED,
                    "Setup can only configure NVIDIA GPUs without MIG. Leave this node out, or set up Slurm by hand.");
        }
        return LocalReply.ok(String.join("\n", lines));
    }
}
