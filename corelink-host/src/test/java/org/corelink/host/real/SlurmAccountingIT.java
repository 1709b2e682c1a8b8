package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Slurm with slurmdbd, which requires an account for each job. */
@RealPrograms({"slurm", "slurmdbd"})
class SlurmAccountingIT {
    private static final String DATABASE = """
        systemctl start mariadb munge
        mariadb -e "create user slurm@localhost identified by 'test'; grant all on slurm_acct_db.* to slurm@localhost"
        printf '%s\\n' DbdHost=localhost SlurmUser=slurm StorageType=accounting_storage/mysql StorageUser=slurm StoragePass=test \\
            | install -o slurm -m 600 /dev/stdin /etc/slurm/slurmdbd.conf
        systemctl start slurmdbd
        """;

    @Test
    void accountsApplyAndForgottenJobsHaveTheirResults(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory)) {
            RealHost host = lan.boot("gpu1");
            host.installCoreLink();
            host.install("slurm");
            host.install("slurmdbd");
            host.run(DATABASE);
            Slurm slurm = Slurm.start(
                    host,
                    true,
                    "AccountingStorageType=accounting_storage/slurmdbd",
                    "AccountingStorageEnforce=associations",
                    "AccountingStorageTRES=gres/gpu",
                    "MinJobAge=2");
            host.run("sacctmgr -i add account vision; sacctmgr -i add user anna account=vision");
            slurm.setQueue("slurm");

            assertThat(host.tryAs("ben", "corelink run -d -- true").output())
                    .contains("Slurm refused the job", "Invalid account");
            assertThat(host.runAs("anna", "SBATCH_ACCOUNT=vision corelink run -- printenv SLURM_JOB_ACCOUNT"))
                    .isEqualTo("vision");
            String plain = "slurm/" + host.runAs("anna", "sbatch --parsable -J 'cpu only' --wrap 'exit 4'");
            String idle = slurm.sbatch("anna", "--gres=gpu:4 --wrap 'sleep 600'");
            await(() ->
                    assertThat(host.runAs("anna", "corelink jobs allocated")).contains("job " + idle));
            String cancelled = host.runAs("anna", "corelink run -d --name unwanted -- true");
            String advice =
                    host.runAs("anna", "corelink kill --yes mine").replaceFirst("(?s).*To kill them: ([^\n]+).*", "$1");
            assertThat(advice).isEqualTo("corelink kill slurm/" + idle);
            assertThat(host.runAs("anna", advice)).startsWith("Killed slurm/" + idle);
            await(
                    Duration.ofMinutes(4),
                    () -> assertThat(host.run("squeue --noheader --states=all")).isEmpty());

            assertThat(host.tryAs("anna", "corelink wait " + plain + " " + cancelled))
                    .isEqualTo(new RealHost.Result(
                            4,
                            plain + " (cpu only) failed: exit code 4\n" + cancelled
                                    + " (unwanted) stopped: cancelled"));
            assertThat(host.tryAs("ben", "corelink wait " + plain).exitCode()).isEqualTo(2);
            host.runAs("anna", "corelink wait $(corelink rerun " + cancelled + ")");
        }
    }
}
