package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.job.FailureCause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code CommonToolsIT} has the logs of real programs. */
class LogEndTest {
    private static String traceback(String prefix, String exception) {
        return prefix + "Traceback (most recent call last):\n" + prefix
                + "  File \"/home/anna/train.py\", line 3, in <module>\n" + prefix + "    step()\n" + prefix + exception
                + "\n";
    }

    private static String cause(String log) {
        FailureCause cause = LogEnd.of(log, true).cause();
        return cause == null ? "" : cause.describe();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        torch.OutOfMemoryError: CUDA out of memory. Tried to allocate 2.00 GiB              | out of GPU memory
        RuntimeError: CUDA error: out of memory                                             | out of GPU memory
        RuntimeError: HIP out of memory.                                                    | out of GPU memory
        jaxlib.xla_extension.XlaRuntimeError: RESOURCE_EXHAUSTED: Out of memory while       | out of GPU memory
        ray.exceptions.OutOfMemoryError: Task was killed due to the node running low        | OutOfMemoryError
        MemoryError                                                                         | MemoryError
        ModuleNotFoundError: No module named 'flash_attn'                                   | missing module
        ImportError: cannot import name 'x' from 'y'                                        | ImportError
        torch.distributed.DistBackendError: NCCL error in: NCCLUtils.hpp:275, ncclSystemError | NCCL error
        OSError: [Errno 28] No space left on device: 'model.pt'                             | disk full
        OSError: [Errno 122] Disk quota exceeded                                            | disk full
        OSError: [Errno 98] Address already in use                                          | port in use
        __main__.train.<locals>.Diverged: token=secret                                      | Diverged
        KeyError: 'secret'                                                                  | KeyError
        """)
    void exceptionHasItsCauseWithAnyPrefixAndOutputAfterIt(String exception, String expected) {
        for (String prefix : List.of(
                "", "[rank3]: ", "[default0]:", "[default0]:[rank0]: ", "(Trainer pid=4711, ip=10.0.0.2) ", " 1: ")) {
            assertThat(cause(traceback(prefix, exception) + "wandb: Syncing\nSaved: model.pt\n".repeat(300)))
                    .as(prefix)
                    .isEqualTo(expected);
        }
    }

    @Test
    void handledErrorsAndThoseAtShutdownDoNotCount() {
        String handled = "CUDA out of memory, trying a smaller batch\n"
                + traceback("", "ModuleNotFoundError: No module named 'apex'");
        String atShutdown =
                "Exception ignored in: <function Loader.__del__ at 0x7f>\n" + traceback("", "AttributeError: x");
        assertThat(cause(handled + traceback("", "ValueError: NaN") + atShutdown))
                .isEqualTo("ValueError");
    }

    @Test
    void rankThatFailedFirstCountsAndNotThoseThatLostIt() {
        String log = traceback("[rank1]: ", "KeyError: 'x'")
                + traceback("[rank0]: ", "torch.distributed.DistBackendError: NCCL error: remote process exited")
                + traceback("", "torch.distributed.elastic.multiprocessing.errors.ChildFailedError: ")
                + traceback(
                        "", "subprocess.CalledProcessError: Command '['torchrun']' returned non-zero exit status 1.");
        assertThat(cause(log)).isEqualTo("KeyError");
        assertThat(LogEnd.of(log, true).excerpt()).endsWith("[rank1]: KeyError: 'x'");
    }

    @Test
    void exceptionsOfOtherThreadsDoNotCount() {
        String thread = "Exception in thread NetStatThr:\n" + traceback("", "OSError: x")
                + "\nDuring handling of the above exception, another exception occurred:\n\n"
                + traceback("", "BrokenPipeError: [Errno 32] Broken pipe");
        assertThat(cause(traceback("", "KeyError: 1") + thread + "--- Logging error ---\n"
                        + traceback("", "ValueError: closed file")))
                .isEqualTo("KeyError");
        assertThat(cause(thread + traceback("", "KeyError: 1"))).isEqualTo("KeyError");
    }

    @Test
    void rankThatLostAKilledOneIsNotBlamed() {
        String lost = traceback("[rank0]: ", "RuntimeError: Connection reset by peer");
        assertThat(LogEnd.of(lost + "E1230 failed (exitcode: -9) local_rank: 1 (pid: 7)\n", true))
                .isEqualTo(new LogEnd(null, "E1230 failed (exitcode: -9) local_rank: 1 (pid: 7)"));
        assertThat(cause("""
            Watchdog caught collective operation timeout
            E1230 failed (exitcode: -6) local_rank: 1 (pid: 7)
            """)).isEqualTo("NCCL error");
    }

    @Test
    void logWithoutATracebackOnlyHasTheKnownCauses() {
        assertThat(cause("cp: error writing 'x': No space left on device\n")).isEqualTo("disk full");
        assertThat(cause("/usr/bin/python3: No module named train\n")).isEqualTo("missing module");
        assertThat(cause("  File \"train.py\", line 1\n    x =\n       ^\nSyntaxError: invalid syntax\n"))
                .isEqualTo("SyntaxError");
        assertThat(cause("Config:\n  token: x\nSecretProjectError: see above\n"))
                .isEmpty();
        assertThat(LogEnd.of(traceback("", "ValueError"), false).cause())
                .as("after a signal")
                .isNull();
    }

    @Test
    void excerptIsShortAndHasNoControlCharacters() {
        String log = ("x".repeat(5_000) + "\n").repeat(20) + "\u001b[31mred\u001b[0m \u001b]0;title\u0007 \u202e\n";
        assertThat(LogEnd.of(log, true).excerpt())
                .hasSizeLessThan(1_000)
                .endsWith("red  ]0;title")
                .doesNotContain("\u001b");
    }

    static Stream<Arguments> endings() throws IOException {
        try (InputStream in = Objects.requireNonNull(LogEndTest.class.getResourceAsStream("log-endings.txt"))) {
            String table = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceAll("(?m)^(.*)<frames>", traceback("$1", "").stripTrailing());
            return Pattern.compile("(?m)^== ")
                    .splitAsStream(table)
                    .skip(1)
                    .map(entry -> Arguments.of((Object[]) entry.split(" => |\n", 3)));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("endings")
    void endingHasItsCauseAndItsLine(String name, String expected, String marked) {
        String log = marked.replace(" <<", "");
        boolean isSuccess = name.startsWith("exit 0");
        LogEnd end = isSuccess ? LogEnd.ofSuccess(log) : LogEnd.of(log, true);
        FailureCause cause = end.cause();
        assertThat(cause == null ? "none" : cause.describe()).as(name).isEqualTo(expected);
        assertThat(end.equals(LogEnd.NONE)).isEqualTo(isSuccess && cause == null);
        marked.lines()
                .filter(line -> line.endsWith(" <<"))
                .forEach(line -> assertThat(end.excerpt()).as(name).contains(line.replace(" <<", "")));
    }

    @Test
    void logWithoutAnErrorHasItsPlainLastLines() {
        String log = traceback("", "KeyError: 1") + "failed (exitcode: -9) local_rank: 1\nrestarted";
        assertThat(LogEnd.of(log, false)).isEqualTo(new LogEnd(null, log));
    }

    @Test
    void tracebackFarFromTheEndOfASuccessDoesNotCount() {
        assertThat(LogEnd.ofSuccess(traceback("", "KeyError: 1") + "converted a file\n".repeat(11)))
                .isEqualTo(LogEnd.NONE);
    }

    @Test
    @Timeout(60)
    void repetitiveLogsAreReadQuickly() {
        String error = traceback("", "KeyError: 1");
        for (String part : List.of(
                " ", "a.", "nccl", "1: ", "/dev/shm", "if ", "x\n", error, "The above exception was\n" + error)) {
            assertThat(cause(error + part.repeat(300_000 / part.length()) + "x"))
                    .isEqualTo("KeyError");
        }
    }
}
