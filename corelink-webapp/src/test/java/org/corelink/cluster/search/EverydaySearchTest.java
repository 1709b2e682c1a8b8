package org.corelink.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.Query.QueryResult.Misunderstood;
import org.corelink.cluster.search.Query.QueryResult.Understood;
import org.corelink.feature.model.SampleModels;
import org.corelink.gossip.MemberState;
import org.corelink.node.GossipReading;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.label.Label;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches as users of Slurm, Grafana and GitHub type them, with the GPUs that each must find. */
class EverydaySearchTest {
    /**
     * ws01 has two free H100s. On ws02, anna trains on one A100, ben holds the other, and a job is queued. ws03 serves a model on an L40S, partly on the CPU,
     * and has a free T4. The remaining nodes are not online.
     */
    private static final ClusterView VIEW = Views.view(
            1,
            node("ws01", "team=vision row=3", gpu(0, "H100", 80, null, 0), gpu(1, "H100", 80, null, 0))
                    .withEncrypted(true),
            withJobs(node(
                    "ws02", "team=speech type=shared", gpu(0, "A100", 40, "anna", 97), gpu(1, "A100", 40, "ben", 0))),
            SampleModels.on(
                    node(
                            "ws03",
                            "partition=debug maintenance=today",
                            gpu(0, "L40S", 48, "ollama", 50),
                            gpu(1, "T4", 16, null, 0)),
                    SampleModels.LLAMA),
            absent("a", MemberState.DOWN),
            absent("b", MemberState.SUSPECT),
            absent("c", MemberState.LEFT),
            Views.withGossip(absent("d", MemberState.LEFT), GossipReading.UNKNOWN.beforeSuspend()));

    private static Gpu gpu(int index, String type, int gibibytes, String user, int percent) {
        int total = gibibytes * 1_024;
        int used = user == null ? 0 : total / 2;
        List<GpuProcess> processes = user == null
                ? List.of()
                : List.of(new GpuProcess(
                        7 + index,
                        GpuProcess.Type.COMPUTE,
                        used,
                        GpuProcess.Owner.ofProgram(user, user.equals("anna") ? "train.py" : "python", null)));
        Map<GpuMetric, Integer> values = Map.of(
                GpuMetric.UTILIZATION, percent,
                GpuMetric.MEMORY_USED, used,
                GpuMetric.MEMORY_TOTAL, total,
                GpuMetric.TEMPERATURE, percent > 90 ? 82 : 40);
        return new Gpu(
                        GpuInventory.of(index, type, PcieLink.UNKNOWN),
                        new GpuReading(values, null, processes),
                        GpuCondition.WORKING)
                .withFree(user == null);
    }

    private static NodeView node(String name, String labels, Gpu... gpus) {
        NodeView node = Views.with(Views.node(name, 0), List.of(gpus), null);
        return Views.saying(
                node,
                Views.labelled(
                        node.state(),
                        Stream.of(labels.split(" ")).map(Label::parse).toList()));
    }

    private static NodeView withJobs(NodeView node) {
        HostReading host = node.state().host();
        Reservation job = Reservation.ofSlurm(List.of(0), "anna", null, "4711");
        return Views.telling(
                node,
                host.with(host.system().with(Map.of(NodeMetric.WAITING, 1.0)))
                        .with(new ReservationReading(List.of(job), null, List.of()))
                        .withFailures(List.of(
                                new FailedProcess(List.of(0), "anna", "eval.py", 9, new ExitReason.Code(1)),
                                new FailedProcess(List.of(1), "ben", "big.py", 9, new ExitReason.OutOfMemory()))));
    }

    private static NodeView absent(String name, MemberState state) {
        return Views.with(Views.node(name), state, "");
    }

    /** {@code "1/0 a"} for GPU 0 of ws01 and node a. */
    private static String found(String text) {
        assertThat(Query.parse(text, VIEW)).isInstanceOf(Understood.class);
        Query query = ((Understood) Query.parse(text, VIEW)).query();
        assertThat(Query.parse(query.text())).as("link").isEqualTo(new Understood(query));
        assertThat(Query.parse(query.toString())).as("usual form").isEqualTo(new Understood(query));
        return Row.of(VIEW).stream()
                .filter(query.at(new SearchContext(0, "anna")))
                .map(row -> row.key().replace("ws0", "").replace("/-", ""))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        40 gb free                            | 1/0 1/1
        gpu with 40 gb free                   | 1/0 1/1
        a gpu with 40gb free                  | 1/0 1/1
        A GPU with 40 GB free?                | 1/0 1/1
        any gpu with at least 40GB free       | 1/0 1/1
        a card with 40 gigs available         | 1/0 1/1
        gpu that has 40 gb free               | 1/0 1/1
        gpu 40 gb free                        | 1/0 1/1
        a free gpu with 40G                   | 1/0 1/1
        a 40gb gpu that is free               | 1/0 1/1
        gpus with more than 40 gb free        | 1/0 1/1
        a node with 40 gb free                | 1/0 1/1
        gpu with 22 gb of free vram           | 1/0 1/1 3/0
        gpu with 90 gb free                   | ``
        show me free gpus                     | 1/0 1/1 3/1
        which gpus are free                   | 1/0 1/1 3/1
        is there a free gpu right now?        | 1/0 1/1 3/1
        how many h100 are free                | 1/0 1/1
        I need 2 gpus                         | 1/0 1/1
        nodes with 2 free gpus                | 1/0 1/1
        an h100                               | 1/0 1/1
        h100 gpu                              | 1/0 1/1
        free gpus on ws03                     | 3/1
        who is using ws02 gpu 1               | 2/1
        anna's jobs                           | 2/0
        my jobs                               | 2/0
        user ben                              | 2/1
        jobs running on ws02                  | 2/0 2/1
        0% utilization ws02                   | 2/1
        high utilization                      | 2/0
        low gpu util in use                   | 2/1
        hotter than 80                        | 2/0
        70b                                   | 1/0 1/1 3/0
        70b q4                                | 1/0
        which node can take a 70B model       | 1/0 1/1 3/0
        llama                                 | 3/0
        llama3.3:70b                          | 3/0
        """)
    void sentences(String text, String gpus) {
        assertThat(found(text)).isEqualTo(gpus);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        encrypted             | 1/0 1/1
        unencrypted free      | 3/1
        offline               | a b c d
        unreachable           | a b c d
        down                  | a
        state:down            | a
        state:offline         | a
        state=unreachable     | b
        not responding        | b
        shut down             | c
        shutdown              | c
        state="shut down"     | c
        state:left            | c d
        state!=offline -ws0   | b c d
        sleeping              | d
        asleep                | d
        online free           | 1/0 1/1 3/1
        alert                 | 3/0 3/1 a b
        alerts                | 3/0 3/1 a b
        needs attention       | 3/0 3/1 a b
        critical              | a
        healthy free          | 1/0 1/1
        job                   | 2/0 2/1 3/0
        job:train             | 2/0
        job 4711              | 2/0
        job:471               | ``
        queue                 | 2/0 2/1
        jobs in the queue     | 2/0 2/1
        held ws02             | 2/1
        -held ws02            | 2/0
        oom                   | 2/1
        out of memory         | 2/1
        failed jobs           | 2/0 2/1
        gpu type h100         | 1/0 1/1
        gpu type:h100         | 1/0 1/1
        "gpu type"=h100       | 1/0 1/1
        type:l40s,t4          | 3/0 3/1
        vram>=48              | 1/0 1/1 3/0
        free vram > 70        | 1/0 1/1
        vram used > 21        | 3/0
        utilization>80        | 2/0
        Utilisation>80        | 2/0
        program:train         | 2/0
        """)
    void newAndOldWords(String text, String gpus) {
        assertThat(found(text)).isEqualTo(gpus);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        gpu:h100                                       | 1/0 1/1
        gpu:h100:2                                     | 1/0 1/1
        --gres=gpu:2                                   | 1/0 1/1
        --gres=gpu:t4:1                                | 3/1
        gres=gpu:t4:2                                  | ``
        --gpus=2                                       | 1/0 1/1
        --gpus h100:1                                  | 1/0 1/1
        -C a100                                        | 2/0 2/1
        -u anna                                        | 2/0
        --me                                           | 2/0
        -p debug                                       | 3/0 3/1
        partition:debug                                | 3/0 3/1
        -w ws01                                        | 1/0 1/1
        ws[01,03]                                      | 1/0 1/1 3/0 3/1
        --nodelist=ws[02-03] free                      | 3/1
        -ws[01-02] free                                | 3/1
        -t idle                                        | 1/0 1/1 3/1
        state=alloc                                    | 2/0 2/1 3/0
        state=PENDING                                  | 2/0 2/1
        drained                                        | 3/0 3/1
        jobid=4711                                     | 2/0
        memory>=48G                                    | 1/0 1/1 3/0
        instance="ws01:9400"                           | 1/0 1/1
        {instance="ws02", gpu="1"}                     | 2/1
        DCGM_FI_DEV_GPU_UTIL > 80                      | 2/0
        DCGM_FI_DEV_GPU_UTIL{Hostname="ws02"} < 5      | 2/1
        DCGM_FI_DEV_FB_FREE > 70000                    | 1/0 1/1
        modelName="T4"                                 | 3/1
        severity=critical                              | a
        is:free                                        | 1/0 1/1 3/1
        state:free                                     | 1/0 1/1 3/1
        -is:free ws03                                  | 3/0
        is:offline                                     | a
        status:sleeping                                | d
        has:alert                                      | 3/0 3/1 a b
        no:user ws03                                   | 3/1
        user:@me                                       | 2/0
        @ben                                           | 2/1
        owner:ben                                      | 2/1
        util:>80                                       | 2/0
        util:10..60                                    | 3/0
        temp between 80 and 90                         | 2/0
        """)
    void syntaxOfOtherTools(String text, String gpus) {
        assertThat(found(text)).isEqualTo(gpus);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        team:vision           | 1/0 1/1
        Team: Vision          | 1/0 1/1
        team:vision,speech    | 1/0 1/1 2/0 2/1
        -team:vision free     | 3/1
        team:robotics         | ``
        row:3                 | 1/0 1/1
        row=3                 | 1/0 1/1
        type:shared           | 2/0 2/1
        type=shared           | 2/0 2/1
        """)
    void anyLabelIsAKey(String text, String gpus) {
        assertThat(found(text)).isEqualTo(gpus);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        taem:vision           | Unknown column or label "taem". Did you mean "team"?
        partiton:debug        | Did you mean "partition"?
        zzzzzzz:1             | Unknown column or label "zzzzzzz". Common columns are
        vrm>40                | Did you mean "vram"?
        team>3                | team is text
        state=idle            | Search for "free" to find unused GPUs, or "held"
        state:ofline          | Did you mean "offline"?
        is:open               | Unknown state "open". Try online, unreachable, offline, shut down, sleeping
        alert:nonsense        | Unknown alert "nonsense"
        held>2h               | doesn't take a value
        gpu type              | such as gpu type h100
        node=~"ws.*"          | Regular expressions aren't supported
        (h100 or a100) free   | Parentheses aren't supported
        sort:util-desc        | click a column header
        gpus>=4               | use free>=4
        --time=2:00:00        | --time isn't a search term
        ws[1-999]             | at most 32 nodes
        ws[3-1]               | Invalid range "3-1"
        not util:10..60       | Only a single condition can be negated
        """)
    void mistakesGetAShortMessage(String text, String message) {
        assertThat(Query.parse(text, VIEW))
                .isInstanceOfSatisfying(
                        Misunderstood.class,
                        wrong -> assertThat(wrong.message()).contains(message).hasSizeLessThan(160));
    }

    @Test
    void newWordsStillFindNames() {
        NodeView node = Views.with(Views.node("queue-1", 0), List.of(gpu(0, "Orin (nvgpu)", 8, null, 0)), null);
        for (String text : List.of("queue", "Orin (nvgpu)")) {
            Query query = ((Understood) Query.parse(text)).query();
            assertThat(Row.of(node)).allMatch(query.at(new SearchContext(0, null)), text);
        }
    }
}
