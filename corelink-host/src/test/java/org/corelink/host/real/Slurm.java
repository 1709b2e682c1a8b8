package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;

/** Debian's Slurm as services of a host: a cluster of one node with 16 CPUs, 4 GPUs and 8 shards. */
final class Slurm {
    private static final String SETTINGS = """
        ClusterName=test
        SlurmctldHost=HOST(127.0.0.1)
        SlurmUser=slurm
        StateSaveLocation=/var/lib/slurm/slurmctld
        SlurmdSpoolDir=/var/lib/slurm/slurmd
        SlurmctldPidFile=/run/slurmctld.pid
        SlurmdPidFile=/run/slurmd.pid
        ProctrackType=proctrack/cgroup
        TaskPlugin=task/cgroup
        SelectType=select/cons_tres
        SelectTypeParameters=CR_CPU
        GresTypes=gpu,shard
        # The node claims more CPUs than the machine has.
        SlurmdParameters=config_overrides
        SchedulerParameters=sched_interval=1,batch_sched_delay=0
        PropagateResourceLimits=NONE
        ReturnToService=2
        KillWait=2
        MpiDefault=none
        MailProg=/bin/true
        NodeName=HOST NodeAddr=127.0.0.1 CPUs=16 Gres=gpu:4,shard:8
        PartitionName=gpu Nodes=ALL Default=YES
        """;

    private final RealHost host;

    private Slurm(RealHost host) {
        this.host = host;
    }

    /** Installs and starts Slurm. See {@link #restart} for the arguments. */
    static Slurm start(RealHost host, boolean constrainDevices, String... settings) throws IOException {
        host.install("slurm");
        return startInstalled(host, constrainDevices, settings);
    }

    static Slurm startInstalled(RealHost host, boolean constrainDevices, String... settings) throws IOException {
        host.write("/etc/slurm/gres.conf", "Name=gpu File=/dev/nvidia[0-3]\nName=shard Count=8\n");
        host.run("systemctl start munge");
        Slurm slurm = new Slurm(host);
        slurm.restart(constrainDevices, settings);
        return slurm;
    }

    /**
     * Restarts the daemons with other settings, and returns when the node is idle. Cancel all jobs first.
     *
     * @param settings more lines for slurm.conf, or replacements
     */
    void restart(boolean constrainDevices, String... settings) throws IOException {
        String version = host.run("[ -e /sys/fs/cgroup/cgroup.controllers ] && echo v2 || echo v1");
        host.write(
                "/etc/slurm/cgroup.conf",
                "CgroupPlugin=cgroup/%s\nConstrainDevices=%s\n".formatted(version, constrainDevices ? "yes" : "no"));
        String usual = SETTINGS.replace("HOST", host.name());
        for (String setting : settings) {
            usual = usual.replaceAll("(?m)^(?!NodeName|PartitionName)" + setting.split("=", 2)[0] + "=.*\n", "");
        }
        host.write("/etc/slurm/slurm.conf", usual + String.join("\n", settings) + "\n");
        host.run("systemctl stop slurmd slurmctld; systemctl start slurmctld slurmd");
        await(() -> assertThat(host.run("sinfo --noheader --format=%T"))
                .as("%s", host.journal("slurm*"))
                .isEqualTo("idle"));
    }

    /** Sets CoreLink's {@code queue}, and restarts it. */
    void setQueue(String engine) throws IOException {
        host.run("touch /etc/corelink.conf; sed -i '/^queue =/d' /etc/corelink.conf; echo 'queue = " + engine
                + "' >>/etc/corelink.conf");
        host.restartCoreLink();
    }

    /** Submits a batch job, such as {@code --gres=gpu:2 --wrap 'sleep 600'}, and returns its id once it runs. */
    String sbatch(String user, String arguments) throws IOException {
        String job = host.runAs(user, "sbatch --parsable " + arguments);
        await(() -> assertThat(host.run("squeue --noheader --format=%T --jobs " + job))
                .contains("RUNNING"));
        return job;
    }

    /** Cancels all jobs, and returns when they are gone. */
    void cancelAll() throws IOException {
        host.run("scancel --partition gpu");
        await(() -> assertThat(host.run("squeue --noheader")).isEmpty());
    }
}
