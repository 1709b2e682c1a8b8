package org.corelink.node.wire;

import java.util.List;
import org.corelink.node.LegacyText;
import org.corelink.node.owner.Pods;
import org.corelink.node.usage.FailedProcess;
import org.corelink.node.wire.WireField.Home;
import org.corelink.node.wire.WireField.NodeField;

/** The field with programs that have failed. */
final class FailureField {
    private static final int MOST = 8;
    private static final int MAX_REASON = 60;

    /** Of each program: its GPUs, user and name, uptime of the node in seconds when it ended, reason. */
    static final NodeField<List<FailedProcess>> FAILURES = new NodeField<>(
            "failed",
            122,
            Home.READING,
            ValueForm.list(
                    ValueForm.row(
                            each -> List.of(each.gpus(), each.user(), each.program(), each.endSeconds(), each.reason()),
                            row -> new FailedProcess(row.get(0), row.get(1), row.get(2), row.get(3), row.get(4)),
                            ValueForm.list(ValueForm.integer(0, StateBounds.MAX_GPU_INDEX), StateBounds.MAX_GPUS),
                            ValueForm.text(Pods.MAX_LENGTH),
                            ProcessFields.NAME,
                            ValueForm.clamped(StateBounds.MAX_UPTIME_SECONDS),
                            ValueForm.text(MAX_REASON).as(LegacyText::writeExit, LegacyText::readExit)),
                    MOST),
            published -> published.state().host().failures().isEmpty()
                    ? null
                    : published.state().host().failures());

    private FailureField() {}
}
