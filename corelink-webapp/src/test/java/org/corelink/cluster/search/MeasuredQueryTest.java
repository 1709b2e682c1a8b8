package org.corelink.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.cluster.search.Query.QueryResult;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts, sizes, models and numbers as people type them. */
class MeasuredQueryTest {
    private static Query query(String text) {
        assertThat(Query.parse(text)).isInstanceOf(QueryResult.Understood.class);
        return ((QueryResult.Understood) Query.parse(text)).query();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        40 GB free                    | memall>=40GB free
        40GB free                     | memall>=40GB free
        40 gb free gpu                | memall>=40GB free
        40 GB available               | memall>=40GB free
        40 GiB free                   | memall>=40GB free
        40+ GB free                   | memall>=40GB free
        40GB+ free                    | memall>=40GB free
        >40 GB free                   | memall>=40GB free
        >= 40 GB free                 | memall>=40GB free
        at least 40 GB free           | memall>=40GB free
        min 40 GB free                | memall>=40GB free
        more than 40 GB free          | memall>=40GB free
        with 40 GB free               | memall>=40GB free
        free 40 GB                    | free memall>=40GB
        free gpu 40 GB                | free memall>=40GB
        free gpu with 40 GB           | free memall>=40GB
        free, 40 GB                   | free memall>=40GB
        80 GB                         | memall>=80GB
        80 GB gpu                     | memall>=80GB
        80 GB gpus                    | memall>=80GB
        80GB gpus                     | memall>=80GB
        80 gb cards                   | memall>=80GB
        80 GB vram                    | memall>=80GB
        80 GB of memory               | memall>=80GB
        80 GB H100                    | memall>=80GB h100
        H100 80 GB                    | h100 memall>=80GB
        H100 80GB                     | h100 80gb
        a100 40 GB free               | a100 memall>=40GB free
        20 GB free memory             | memfree>=20GB
        20GB free vram                | memfree>=20GB
        20 GB memory free             | memfree>=20GB
        free memory 20 GB             | memfree>=20GB
        1,5 GB free memory            | memfree>=1.5GB
        2 H200                        | free>=2 h200
        2 h200 free                   | free>=2 h200 free
        2 free h200                   | free>=2 free h200
        2 free                        | free>=2 free
        2 gpus                        | free>=2
        2 gpu                         | free>=2
        1 gpu                         | free>=1
        2 GPUs free                   | free>=2 free
        2 gpus 80GB                   | free>=2 memall>=80GB
        2 gpus 80 GB                  | free>=2 memall>=80GB
        2 gpus with 80 GB             | free>=2 memall>=80GB
        2 80GB gpus                   | free>=2 memall>=80GB
        4 A100                        | free>=4 a100
        4 a100 80 GB                  | free>=4 a100 memall>=80GB
        4x A100                       | free>=4 a100
        4 x A100                      | free>=4 a100
        A100 x4                       | a100 free>=4
        2 rtx 4090                    | free>=2 rtx 4090
        2 4090                        | free>=2 4090
        8 B200                        | free>=8 b200
        1 L40S                        | free>=1 l40s
        2 T4                          | free>=2 t4
        2 nvidia h100                 | free>=2 nvidia h100
        two H200                      | free>=2 h200
        min 2 gpus                    | free>=2
        2 or more h100                | free>=2 h100
        80 GB free or 2 h200          | memall>=80GB free or free>=2 h200
        util>1,5                      | util>1.5
        mem>20,5 GB                   | mem>20.5GB
        mem>20'000 MB                 | mem>20000MB
        temp 80,5                     | temp>=80.5
        util>80,temp<50               | util>80 temp<50
        since>1,5h                    | since>1.5h
        power>0,3kW                   | power>0.3kW
        node=ws1,ws2                  | node=ws1 or node=ws2
        node=ws1,ws2 free             | node=ws1 free or node=ws2 free
        rack=r1,r2                    | label:rack=r1 or label:rack=r2
        label:rack=r1,r2              | label:rack=r1 or label:rack=r2
        -rack=r1,r2                   | -label:rack=r1 -label:rack=r2
        node!=ws1,ws2                 | node!=ws1 node!=ws2
        state:down,suspect            | state:down or state:suspect
        node="a,b"                    | node="a,b"
        """)
    void theObviousReadingIsTaken(String typed, String usual) {
        assertThat(query(typed))
                .hasToString(usual.replace("h200", typed.contains("H200") ? "H200" : "h200")
                        .replace("h100", typed.contains("H100") ? "H100" : "h100")
                        .replace("a100", typed.contains("A100") ? "A100" : "a100")
                        .replace("b200", "B200")
                        .replace("l40s", "L40S")
                        .replace("t4", "T4")
                        .replace("80gb", typed.contains("80GB") ? "80GB" : "80gb"));
        assertThat(query(usual).toString()).isEqualToIgnoringCase(query(typed).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        memory.free > 40000 MiB                   | memfree>40000MiB
        memory.free > 40000                       | memfree>40000MiB
        memory.used>1000                          | mem>1000MiB
        memory.total >= 80 GB                     | memall>=80GB
        Memory-Usage > 50%                        | mem>50%
        GPU-Util > 80%                            | util>80%
        GPU-Util 80%                              | util>=80%
        utilization.gpu>80                        | util>80
        utilization.gpu = 0                       | util=0
        utilization.memory>80                     | memutil>80
        utilization.encoder>0                     | enc>0
        utilization.decoder>0                     | dec>0
        temperature.gpu>80                        | temp>80
        power.draw>300                            | power>300
        power.draw.instant>300 W                  | power>300W
        Pwr:Usage/Cap > 300                       | power>300
        power.limit<400                           | cap<400
        enforced.power.limit<400                  | cap<400
        fan.speed>90                              | fan>90
        Perf=0                                    | pstate=0
        clocks.sm<1000                            | clock<1000
        clocks.current.graphics<1000 MHz          | clock<1000MHz
        gpu_name:h100                             | model:h100
        name:h100                                 | model:h100
        driver_version:570                        | driver:570
        index=3                                   | gpu=3
        ecc.errors.uncorrected.volatile.total>0   | ecc>0
        ecc.errors.corrected.aggregate.total>0    | eccall>0
        ecc.errors.uncorrected.aggregate.total>0  | eccallbad>0
        retired_pages.sbe>0                       | pages>0
        retired_pages.double_bit.count>0          | pagesbad>0
        clocks_event_reasons.active!=n/a          | throttle!=n/a
        """)
    void namesOfNvidiaSmiAreColumns(String typed, String usual) {
        assertThat(query(typed)).hasToString(usual);
    }

    @ParameterizedTest
    @CsvSource({
        "vbios_version=1",
        "compute_mode:default",
        "pcie.link.gen.current=4",
        "clocks.max.sm>1000",
        "temperature.memory>80",
        "gpu_uuid=GPU-1",
        "timestamp>1",
        "mig.mode.current=Enabled",
        "ecc.mode.current=Enabled"
    })
    void valuesOfNvidiaSmiWithoutColumnAreNamed(String typed) {
        assertThat(Query.parse(typed))
                .isInstanceOfSatisfying(
                        QueryResult.Misunderstood.class,
                        wrong -> assertThat(wrong.message()).startsWith("The nvidia-smi field"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        util>100               | "util>100" is never true
        mem>100%               | "mem>100%" is never true
        temp>180               | "temp>180" is never true
        power<0                | "power<0" is never true
        temp>90 temp<80        | "temp>90" and "temp<80" are never true together
        util=5 util>50         | are never true together
        free busy              | are never true together
        free -free             | are never true together
        rack=r1 rack=r2        | are never true together
        node=a node=b          | are never true together
        """)
    void conditionsThatAreNeverTrueAreNamed(String typed, String reason) {
        assertThat(Contradiction.of(query(typed)))
                .hasValueSatisfying(text -> assertThat(text).contains(reason));
    }

    @ParameterizedTest
    @CsvSource({
        "temp>80 temp<90",
        "util>=100",
        "util>=80 util<=80",
        "drift<0",
        "fan>100",
        "power>100%",
        "free or busy",
        "mem>50% mem<10",
        "node:a node:b",
        "rack=r1 team=b",
        "user=a user=b",
        "free>=2 free",
        "temp=80 temp=80"
    })
    void possibleConditionsAreLeftAlone(String typed) {
        assertThat(Contradiction.of(query(typed))).isEmpty();
    }
}
