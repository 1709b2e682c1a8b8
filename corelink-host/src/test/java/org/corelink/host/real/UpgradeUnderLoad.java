package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.util.List;

/** An upgrade during which anna's scripts go on submitting jobs on that node, to it and from it. */
record UpgradeUnderLoad(RealHost host, List<String> ids) {
    /** Takes a name and options. */
    private static final String LOOP = """
        for ((i = 0; ; i++)); do
            corelink run -d "${@:2}" -- sh -c "echo $1-$i >>ran" >>ids 2>>errors || echo "$1-$i: $?" >>refused
            [[ ! -e stop ]] || break
            sleep 1
        done
        touch "$1.done"
        """;

    /** Upgrades a node from {@code former.deb}. The other node has this build, and the same home directories. */
    static UpgradeUnderLoad run(RealHost host, RealHost other) throws IOException {
        assertThat(other.runAs("anna", "corelink run -d --node " + host.name() + " --export merge true || echo $?"))
                .contains("doesn't know --export merge")
                .endsWith("\n4");

        host.write("/home/anna/loop", LOOP);
        host.spawn("anna", "bash loop here");
        host.spawn("anna", "bash loop any --node any");
        host.spawn("anna", "bash loop away --node " + other.name());
        other.spawn("anna", "bash loop arriving --node " + host.name());
        // Longer than a command waits for a server without an upgrade.
        host.write("/etc/systemd/system/corelink.service.d/slow.conf", "[Service]\nExecStartPre=/bin/sleep 11\n");
        host.run("dpkg --force-confold --install current.deb");
        await(() -> host.runAs("anna", "touch stop refused; ls {here,any,away,arriving}.done"));

        String errors = host.runAs("anna", "sort errors | uniq -c");
        assertThat(host.runAs("anna", "cat refused")).as(errors).isEmpty();
        assertThat(errors).contains(host.name() + " is being upgraded");
        return new UpgradeUnderLoad(host, host.runAs("anna", "cat ids").lines().toList());
    }

    /** Waits for the jobs, which need free GPUs. */
    void assertEachJobRanOnce() throws IOException {
        host.runAs("anna", "corelink wait " + String.join(",", ids));
        assertThat(host.runAs("anna", "cat ran").lines()).hasSameSizeAs(ids).doesNotHaveDuplicates();
    }
}
