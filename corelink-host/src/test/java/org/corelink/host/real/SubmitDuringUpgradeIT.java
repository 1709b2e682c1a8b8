package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.nio.file.Path;
import java.util.List;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts go on submitting jobs while the package of a release is upgraded. */
@RealPrograms("systemd")
@Prerequisites({"a50f5de9", "6a7261e4"})
class SubmitDuringUpgradeIT {
    /** Takes a name and options. */
    private static final String LOOP = """
        for ((i = 0; ; i++)); do
            corelink run -d "${@:2}" -- sh -c "echo $1-$i >>ran" >>ids 2>>errors || echo "$1-$i: $?" >>refused
            [[ ! -e stop ]] || break
            sleep 1
        done
        touch "$1.done"
        """;

    @ParameterizedTest
    @CsvSource({"6a7261e4, 0.03.1", "a50f5de9, 0.03.0"})
    void noJobIsRefusedAndEachRunsOnce(String commit, String version, @TempDir Path directory) throws Exception {
        try (RealLan lan = new RealLan(directory)) {
            RealHost ws1 = lan.boot("ws1");
            RealHost ws2 = lan.boot("ws2");
            List<RealHost> hosts = List.of(ws1, ws2);
            Lab.shareHomes(hosts);
            Lab.providePackages(hosts, commit, version, directory);
            Lab.install(ws1, "former");
            ws1.restartCoreLink();
            ws2.startCoreLink();
            Lab.encrypt(hosts);
            await(() -> ws1.runAs("anna", "corelink run --node ws2 true"));
            await(() -> ws2.runAs("anna", "corelink run --node ws1 true"));
            assertThat(ws2.runAs("anna", "corelink run -d --node ws1 --export merge true || echo $?"))
                    .contains("doesn't know --export merge")
                    .endsWith("\n4");

            ws1.write("/home/anna/loop", LOOP);
            ws1.spawn("anna", "bash loop here");
            ws1.spawn("anna", "bash loop any --node any");
            ws1.spawn("anna", "bash loop away --node ws2");
            ws2.spawn("anna", "bash loop arriving --node ws1");
            // Longer than a command waits for a server without an upgrade.
            ws1.write("/etc/systemd/system/corelink.service.d/slow.conf", "[Service]\nExecStartPre=/bin/sleep 11\n");
            ws1.run("dpkg --install current.deb");
            await(() -> ws1.runAs("anna", "touch stop refused; ls {here,any,away,arriving}.done"));

            String errors = ws1.runAs("anna", "sort errors | uniq -c");
            assertThat(ws1.runAs("anna", "cat refused")).as(errors).isEmpty();
            assertThat(errors).contains("ws1 is being upgraded");
            List<String> ids = ws1.runAs("anna", "cat ids").lines().toList();
            ws1.runAs("anna", "corelink wait " + String.join(",", ids));
            assertThat(ws1.runAs("anna", "cat ran").lines()).hasSameSizeAs(ids).doesNotHaveDuplicates();

            ws1.run("test ! -e /run/corelink-upgrade; systemctl stop corelink; touch -d '1 hour ago'"
                    + " /run/corelink-upgrade");
            assertThat(ws1.runAs("anna", "corelink run -d true || echo $?"))
                    .as("after an upgrade that was killed")
                    .doesNotContain("upgraded")
                    .endsWith("\n4");
        }
    }
}
