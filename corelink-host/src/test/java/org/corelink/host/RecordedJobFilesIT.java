package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.QueueHost.ANNA;
import static org.corelink.host.QueueHost.BEN;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The job files of releases still run, and can be rerun. {@code record-release} runs this class against a release, and keeps its files. */
@NeedsRoot
@NeedsPrograms("gcc")
class RecordedJobFilesIT {
    /** All paths in the file are the same in every sandbox. */
    private static final String SUBMIT = """
        cd /run/project; umask 027; ulimit -Sn 200
        echo 'echo "$SEED|$LR|$1|$2|$PWD|$(umask)|$(ulimit -n)|$(nice)"' >job.sh
        env -i HOME=$PWD PATH=/usr/bin:/bin SEED=7 nice -n 19 taskset -c 0 $(type -P corelink) run -d OPTIONS LR='1 e' -- bash job.sh $'a\\nb' '' 2>/dev/null
        """;

    private static final Map<String, String> OPTIONS = Map.of(
            "plain", "", "options", "--export none --name lr --search gpu=0 --for 2h --output out.log --port 8443");

    @Test
    void recordedFilesRunWithAllTheirSettings(@TempDir Path folder) throws Exception {
        Shell.run("install", "-d", "-o", ANNA, "/run/project");
        try (QueueHost node = new QueueHost(folder)) {
            Path output = Files.createDirectories(Path.of("target/compatibility"));
            for (String name : OPTIONS.keySet()) {
                String id = submit(node, name);
                Files.write(output.resolve(name + ".job"), Files.readAllBytes(jobFile(node)));
                node.as(ANNA, "corelink wait " + id);
            }
            List<String> recordings = Shell.run("find", "src/test/resources/compatibility", "-name", "*.job")
                    .lines()
                    .filter(line -> line.endsWith(".job"))
                    .toList();
            assertThat(recordings).isNotEmpty();
            for (String recording : recordings) {
                replay(node, Path.of(recording));
            }
        }
    }

    private static String submit(QueueHost node, String name) throws Exception {
        return node.as(ANNA, "find /run/project -type f -delete; " + SUBMIT.replace("OPTIONS", OPTIONS.get(name)))
                .lines()
                .findFirst()
                .orElseThrow();
    }

    private static Path jobFile(QueueHost node) throws Exception {
        return Path.of(node.as(ANNA, "find /run/project -name '*.job'")
                .lines()
                .findFirst()
                .orElseThrow());
    }

    /** The recording replaces the file of a queued job, and only gets that file's name. */
    private static void replay(QueueHost node, Path recording) throws Exception {
        String name = recording.getFileName().toString().replace(".job", "");
        String holder = node.hold(BEN);
        String id = submit(node, name);
        Path file = jobFile(node);
        Files.writeString(
                file, Files.readString(recording).replaceFirst("\0file=[^\0]++", "\0file=" + file.getFileName()));
        node.as(BEN, "corelink kill " + holder);
        String line = (name.equals("plain") ? "7" : "") + "|1 e|a\nb||/run/project|0027|200|19\n";
        assertThat(node.as(
                        ANNA,
                        "export HOME=/run/project; { corelink wait " + id + " && corelink wait $(corelink rerun " + id
                                + "); } &>/dev/null" + " && find ~ -name '*.log' -exec grep -hv ^corelink: {} + | cat"))
                .as("%s", recording)
                .isEqualTo(line + line + "0");
    }
}
