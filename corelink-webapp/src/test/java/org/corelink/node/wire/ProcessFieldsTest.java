package org.corelink.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Publication;
import org.corelink.node.GossipReading;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.owner.ProcessUser;
import org.corelink.node.owner.ProcessUser.Evidence;
import org.corelink.node.wire.StateReader.StateAssembly;
import org.corelink.node.wire.WireField.PayloadKind;
import org.corelink.node.wire.WireField.StateDraft;
import org.junit.jupiter.api.Test;

class ProcessFieldsTest {
    private static final long NOW = 1_795_442_639_100L;

    private static final List<Owner> OWNERS = List.of(
            owner("train.py", Evidence.DOCKER_CLIENT),
            owner("train.py", Evidence.LABEL),
            owner(null, Evidence.MOUNTED));

    private static Owner owner(String program, Evidence evidence) {
        return Owner.ofProgram(null, program, 7L).of(new ProcessUser("anna", evidence));
    }

    private static NodeState node() {
        NodeState node = DataCentreNode.withGpus(1, GossipReading.UNKNOWN);
        Gpu gpu = node.gpus().getFirst();
        List<GpuProcess> processes = IntStream.range(0, OWNERS.size())
                .mapToObj(place -> new GpuProcess(100 + place, GpuProcess.Type.COMPUTE, 1, OWNERS.get(place)))
                .toList();
        GpuReading reading =
                new GpuReading(gpu.reading().values(), gpu.reading().throttleReasons(), processes);
        return node.with(List.of(new Gpu(gpu.inventory(), reading, gpu.condition())), null);
    }

    private static StateDraft draft(List<WireField<?>> fields) throws Exception {
        return StateReader.read(
                StateWriter.bytes(new WireField.PublishedState(node(), NOW), PayloadKind.SEALED_SUPPLEMENT, fields),
                PayloadKind.SEALED_SUPPLEMENT);
    }

    private static void assertGuessesAreMarked(List<GpuProcess> processes) {
        List<Owner> owners = processes.stream().map(GpuProcess::owner).toList();
        assertThat(owners).extracting(Owner::user).containsOnly("anna");
        assertThat(owners)
                .extracting(Owner::evidence)
                .containsExactly(Evidence.REMOTE_GUESS, null, Evidence.REMOTE_GUESS);
    }

    @Test
    void otherNodesKnowWhichUsersAreGuesses() throws Exception {
        Publication sealed = NodeStateCodec.encode(Mode.SEALED, node(), NOW);
        NodeState there = new StateAssembly(
                        StateReader.read(sealed.inventory().toByteArray(), PayloadKind.INVENTORY),
                        StateReader.read(sealed.reading().toByteArray(), PayloadKind.READING),
                        NOW)
                .state();
        assertGuessesAreMarked(
                Objects.requireNonNull(there.gpus().getFirst().reading().processes()));
    }

    @Test
    void markStaysWithAUserFromAnEarlierPayload() throws Exception {
        StateDraft joined = ProcessFields.joined(
                draft(List.of(ProcessFields.PROCESSES)), ProcessFields.joined(draft(ProcessFields.ALL), null));
        assertGuessesAreMarked(Objects.requireNonNull(ProcessFields.in(joined, 0)));
    }
}
