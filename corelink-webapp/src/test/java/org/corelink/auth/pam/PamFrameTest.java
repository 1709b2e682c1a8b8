package org.corelink.auth.pam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.auth.pam.PamFrame.EndRequest;
import org.corelink.auth.pam.PamPrompt.Prompter;
import org.corelink.auth.pam.ProcessEnder.EndResult;
import org.corelink.node.linux.RunningProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PamFrameTest {
    private static final PamAnswer GRANTED = new PamAnswer.Granted(
            new UnixAccount("änna", 4_294_967_294L, "/bin/sh", Set.of("users", "corelink-admin")), true, "0af3");

    static PamAnswer[] answers() {
        return new PamAnswer[] {
            GRANTED,
            new PamAnswer.Refused(),
            new PamAnswer.Busy(),
            new PamAnswer.PasswordExpired("too old"),
            new PamAnswer.Failed("hangs")
        };
    }

    private static byte[] body(ByteBuffer frame) {
        assertThat(frame.getInt()).isEqualTo(frame.remaining());
        byte[] body = new byte[frame.remaining()];
        frame.get(body);
        return body;
    }

    @ParameterizedTest
    @MethodSource("answers")
    void answerArrivesAsItWasSent(PamAnswer answer) throws IOException {
        assertThat(PamFrame.decodeAnswer(body(PamFrame.encode(answer)))).isEqualTo(answer);
    }

    @Test
    void questionArrivesAsItWasSentAndIsPrintedWithoutItsPassword() throws IOException {
        PamQuestion signIn = PamQuestion.signIn("anna", "geheim ß €", "10.1.2.3");
        assertThat(PamFrame.decodeQuestion(body(PamFrame.encode(signIn)), Prompter.NOBODY))
                .isEqualTo(signIn);
        assertThat(signIn.toString()).doesNotContain("geheim");
        PamQuestion review = PamQuestion.review("anna");
        assertThat(PamFrame.decodeQuestion(body(PamFrame.encode(review)), Prompter.NOBODY))
                .isEqualTo(review);
    }

    @Test
    void promptAndReplyArriveAsTheyWereSent() throws IOException {
        PamPrompt prompt = new PamPrompt("Verification code: ", true, "Code sent\nto +49 … 11");
        assertThat(PamFrame.isPrompt(body(PamFrame.encode(prompt)))).isTrue();
        assertThat(PamFrame.decodePrompt(body(PamFrame.encode(prompt)))).isEqualTo(prompt);
        for (Optional<String> reply : List.of(Optional.of("123456"), Optional.of(""), Optional.<String>empty())) {
            assertThat(PamFrame.decodeReply(body(PamFrame.encode(reply)))).isEqualTo(reply);
        }
        assertThat(PamFrame.isPrompt(body(PamFrame.encode(GRANTED)))).isFalse();
    }

    /** A student can be in the groups of many courses. */
    @Test
    void accountWithThousandsOfGroupsFits() throws IOException {
        Set<String> groups = IntStream.range(0, 5_000)
                .mapToObj(number -> "course-with-a-long-name-" + number)
                .collect(Collectors.toSet());
        PamAnswer granted = new PamAnswer.Granted(
                new UnixAccount("anna", 1_000, "/bin/sh", groups), true, "0af3", PasswordState.LOCKED);
        assertThat(PamFrame.decodeAnswer(body(PamFrame.encode(granted)))).isEqualTo(granted);
    }

    @Test
    void bytesAreAsDocumented() throws IOException {
        assertThat(HexFormat.of()
                        .formatHex(PamFrame.encode(PamQuestion.signIn("a", "pw", "::1"))
                                .array()))
                .isEqualTo("0000000e" + "01" + "01" + "0001" + "61" + "0002" + "7077" + "0003" + "3a3a31");
        assertThat(HexFormat.of()
                        .formatHex(PamFrame.encode(new PamAnswer.Busy()).array()))
                .isEqualTo("00000002" + "01" + "13");
    }

    @ParameterizedTest
    @EnumSource
    void resultOfEndingAProcessArrivesAsItWasSent(EndResult result) throws IOException {
        assertThat(PamFrame.decodeEndResult(body(PamFrame.encode(result)))).isEqualTo(result);
    }

    @Test
    void requestToEndAProcessHasNumbersOnly() throws IOException {
        EndRequest request = new EndRequest(new RunningProcess(4_711, 4_294_967_294L, 0x1_0000_0001L), true);
        assertThat(HexFormat.of().formatHex(PamFrame.encode(request).array()))
                .isEqualTo("00000013" + "01" + "03" + "00001267" + "fffffffe" + "0000000100000001" + "01");
        byte[] body = body(PamFrame.encode(request));
        assertThat(PamFrame.isEndRequest(body)).isTrue();
        assertThat(PamFrame.decodeEndRequest(body)).isEqualTo(request);
        assertThat(PamFrame.isEndRequest(body(PamFrame.encode(PamQuestion.review("anna")))))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0103",
                "0203" + "00001267" + "000003e8" + "0000000000000001" + "00",
                "0103" + "00000000" + "000003e8" + "0000000000000001" + "00",
                "0103" + "ffffffff" + "000003e8" + "0000000000000001" + "00",
                "0103" + "00001267" + "000003e8" + "ffffffffffffffff" + "00",
                "0103" + "00001267" + "000003e8" + "0000000000000001" + "02",
                "0103" + "00001267" + "000003e8" + "0000000000000001",
                "0103" + "00001267" + "000003e8" + "0000000000000001" + "0000"
            })
    void damagedRequestsAndNumbersOutOfRangeEndNothing(String hex) {
        assertThatThrownBy(() -> PamFrame.decodeEndRequest(HexFormat.of().parseHex(hex)))
                .isInstanceOf(IOException.class);
    }

    @Test
    void everyCutOfAnAnswerIsRefused() throws IOException {
        byte[] whole = body(PamFrame.encode(GRANTED));
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> PamFrame.decodeAnswer(cut)).isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> PamFrame.decodeAnswer(Arrays.copyOf(whole, whole.length + 1)))
                .hasMessageContaining("too many");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0212", "0101000161", "01ff", "0112ff", "0114ffff61", "01140002c328"})
    void otherVersionsKindsAndDamagedTextsAreNoAnswers(String hex) {
        assertThatThrownBy(() -> PamFrame.decodeAnswer(HexFormat.of().parseHex(hex)))
                .isInstanceOf(IOException.class);
    }

    @Test
    void oversizedFrameIsRefused() {
        String tooLong = "x".repeat(PamFrame.MAX_BYTES + 1);
        assertThatThrownBy(() -> PamFrame.encode(PamQuestion.review(tooLong)))
                .isInstanceOf(PamFrame.FormatException.class);
        String half = "x".repeat(PamFrame.MAX_BYTES / 2);
        assertThatThrownBy(() -> PamFrame.encode(PamQuestion.signIn(half, half, "")))
                .isInstanceOf(PamFrame.FormatException.class);
    }
}
