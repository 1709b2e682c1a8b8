package org.corelink.auth.pam;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.auth.pam.PamPrompt.Prompter;
import org.corelink.auth.pam.ProcessEnder.EndResult;
import org.corelink.node.linux.RunningProcess;

/**
 * The binary protocol between console and PAM process: a request and a response per connection.
 *
 * <pre>
 * frame    = length u32 (of what follows), version u8, kind u8, fields
 * text     = length u16, UTF-8
 * sign-in  = kind 1: user text, password text, remote host text
 * dialogue = kind 4: the same of a client that answers prompts
 * prompt   = kind 22: secret u8 (0, 1), text, notes text
 * reply    = kind 5: given u8 (0, 1), text
 * review   = kind 2: user text
 * granted  = kind 17: name text, uid u32, shell text, role groups exist u8 (0, 1), fingerprint text,
 *            number of groups u16, that many texts, locked u8 (0, 1)
 * refused  = kind 18
 * busy     = kind 19
 * failed   = kind 20: reason text
 * expired  = kind 23: what PAM has said text
 * end      = kind 3: process id u32, user id u32, start u64 (ticks of the kernel), kill u8 (0, 1)
 * ended    = kind 21: result u8 (0 sent, 1 had ended, 2 refused, 3 failed)
 * </pre>
 *
 * Numbers are big-endian. A frame that is too long, has an unknown version or kind, or has trailing bytes is rejected.
 */
final class PamFrame {
    /** Of the format. Both ends come from one jar; a mix of two builds must fail rather than guess. */
    static final int VERSION = 1;

    /** Bytes of a frame less its length field: an account can be in thousands of groups. */
    static final int MAX_BYTES = 1024 * 1024;

    /** Bytes of a text. */
    private static final int MAX_TEXT = 0xFFFF;

    private static final int SIGN_IN = 1;
    private static final int REVIEW = 2;
    private static final int END = 3;
    private static final int DIALOGUE = 4;
    private static final int REPLY = 5;
    private static final int GRANTED = 17;
    private static final int REFUSED = 18;
    private static final int BUSY = 19;
    private static final int FAILED = 20;
    private static final int ENDED = 21;
    private static final int PROMPT = 22;
    private static final int EXPIRED = 23;

    /** By their numbers. */
    private static final List<EndResult> RESULTS =
            List.of(EndResult.SENT, EndResult.ENDED, EndResult.REFUSED, EndResult.FAILED);

    private PamFrame() {}

    /**
     * A request to end a process.
     *
     * @param kill whether the signal is SIGKILL instead of SIGTERM
     */
    record EndRequest(RunningProcess process, boolean kill) {}

    static final class FormatException extends IOException {
        private static final long serialVersionUID = 1L;

        FormatException(String message) {
            super(message);
        }
    }

    private interface Fields {
        void write(DataOutputStream out) throws IOException;
    }

    /**
     * The question as a frame with its length.
     *
     * @throws FormatException if it does not fit into a frame
     */
    static ByteBuffer encode(PamQuestion question) throws FormatException {
        Optional<String> password = question.password();
        if (password.isEmpty()) {
            return frame(REVIEW, out -> text(out, question.user()));
        }
        return frame(question.prompter().equals(Prompter.NOBODY) ? SIGN_IN : DIALOGUE, out -> {
            text(out, question.user());
            text(out, password.get());
            text(out, question.remoteHost());
        });
    }

    /**
     * The answer as a frame with its length.
     *
     * @throws FormatException if it does not fit into a frame
     */
    static ByteBuffer encode(PamAnswer answer) throws FormatException {
        return switch (answer) {
            case PamAnswer.Granted granted -> frame(GRANTED, out -> granted(out, granted));
            case PamAnswer.Refused _ -> frame(REFUSED, _ -> {});
            case PamAnswer.PasswordExpired(String said) -> frame(EXPIRED, out -> text(out, said));
            case PamAnswer.Busy _ -> frame(BUSY, _ -> {});
            case PamAnswer.Failed(String reason) -> frame(FAILED, out -> text(out, reason));
        };
    }

    static ByteBuffer encode(EndRequest request) throws FormatException {
        return frame(END, out -> {
            out.writeInt((int) request.process().pid());
            out.writeInt((int) request.process().uid());
            out.writeLong(request.process().start());
            out.writeBoolean(request.kill());
        });
    }

    static ByteBuffer encode(EndResult result) throws FormatException {
        return frame(ENDED, out -> out.writeByte(RESULTS.indexOf(result)));
    }

    static ByteBuffer encode(PamPrompt prompt) throws FormatException {
        return frame(PROMPT, out -> {
            out.writeBoolean(prompt.secret());
            text(out, prompt.text());
            text(out, prompt.notes());
        });
    }

    static ByteBuffer encode(Optional<String> reply) throws FormatException {
        return frame(REPLY, out -> {
            out.writeBoolean(reply.isPresent());
            text(out, reply.orElse(""));
        });
    }

    private static void granted(DataOutputStream out, PamAnswer.Granted granted) throws IOException {
        UnixAccount account = granted.account();
        text(out, account.name());
        out.writeInt((int) account.uid());
        text(out, account.shell());
        out.writeBoolean(granted.roleGroupsExist());
        text(out, granted.fingerprint());
        out.writeShort(account.groups().size());
        for (String group : account.groups()) {
            text(out, group);
        }
        out.writeByte(List.of(PasswordState.values()).indexOf(granted.password()));
    }

    private static ByteBuffer frame(int kind, Fields fields) throws FormatException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(0);
            out.writeByte(VERSION);
            out.writeByte(kind);
            fields.write(out);
        } catch (FormatException e) {
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        int length = bytes.size() - Integer.BYTES;
        if (length > MAX_BYTES) {
            throw new FormatException(length + " bytes do not fit into a frame");
        }
        return ByteBuffer.wrap(bytes.toByteArray()).putInt(0, length);
    }

    private static void text(DataOutputStream out, String text) throws IOException {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        if (utf8.length > MAX_TEXT) {
            throw new FormatException("a text of " + utf8.length + " bytes does not fit into a frame");
        }
        out.writeShort(utf8.length);
        out.write(utf8);
    }

    /**
     * The question in {@code body}, a frame less its length.
     *
     * @param prompter asks the client
     * @throws IOException if there is none
     */
    static PamQuestion decodeQuestion(byte[] body, Prompter prompter) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
        PamQuestion question = switch (kind(in)) {
            case SIGN_IN -> PamQuestion.signIn(text(in), text(in), text(in));
            case DIALOGUE -> PamQuestion.signIn(text(in), text(in), text(in), prompter);
            case REVIEW -> PamQuestion.review(text(in));
            default -> throw new FormatException("not a question");
        };
        requireEnd(in);
        return question;
    }

    /**
     * The answer in {@code body}, a frame less its length.
     *
     * @throws IOException if there is none
     */
    static PamAnswer decodeAnswer(byte[] body) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
        PamAnswer answer = switch (kind(in)) {
            case GRANTED -> granted(in);
            case REFUSED -> new PamAnswer.Refused();
            case EXPIRED -> new PamAnswer.PasswordExpired(text(in));
            case BUSY -> new PamAnswer.Busy();
            case FAILED -> new PamAnswer.Failed(text(in));
            default -> throw new FormatException("not an answer");
        };
        requireEnd(in);
        return answer;
    }

    /** Whether {@code body}, a frame less its length, is a prompt. */
    static boolean isPrompt(byte[] body) {
        return body.length > 1 && body[1] == PROMPT;
    }

    /**
     * The prompt in {@code body}, a frame less its length.
     *
     * @throws IOException if there is none
     */
    static PamPrompt decodePrompt(byte[] body) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
        requireKind(in, PROMPT);
        boolean secret = in.readBoolean();
        PamPrompt prompt = new PamPrompt(text(in), secret, text(in));
        requireEnd(in);
        return prompt;
    }

    /**
     * The answer to a prompt in {@code body}, a frame less its length.
     *
     * @throws IOException if there is none
     */
    static Optional<String> decodeReply(byte[] body) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
        requireKind(in, REPLY);
        boolean given = in.readBoolean();
        String text = text(in);
        requireEnd(in);
        return given ? Optional.of(text) : Optional.empty();
    }

    /** Whether {@code body}, a frame less its length, is a request to end a process. */
    static boolean isEndRequest(byte[] body) {
        return body.length > 1 && body[1] == END;
    }

    /**
     * The request in {@code body}, a frame less its length.
     *
     * @throws IOException if a number is missing or out of range
     */
    static EndRequest decodeEndRequest(byte[] body) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
        requireKind(in, END);
        int pid = in.readInt();
        long uid = Integer.toUnsignedLong(in.readInt());
        long start = in.readLong();
        int kill = in.readUnsignedByte();
        requireEnd(in);
        if (pid <= 0 || start < 0 || kill > 1) {
            throw new FormatException("a number is out of range");
        }
        return new EndRequest(new RunningProcess(pid, uid, start), kill == 1);
    }

    /**
     * The result in {@code body}, a frame less its length.
     *
     * @throws IOException if there is none
     */
    static EndResult decodeEndResult(byte[] body) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(body));
        requireKind(in, ENDED);
        int number = in.readUnsignedByte();
        requireEnd(in);
        if (number >= RESULTS.size()) {
            throw new FormatException("unknown result " + number);
        }
        return RESULTS.get(number);
    }

    private static void requireKind(DataInputStream in, int expected) throws IOException {
        int kind = kind(in);
        if (kind != expected) {
            throw new FormatException("kind " + kind + " instead of " + expected);
        }
    }

    private static PamAnswer.Granted granted(DataInputStream in) throws IOException {
        String name = text(in);
        long uid = Integer.toUnsignedLong(in.readInt());
        String shell = text(in);
        boolean roleGroupsExist = in.readBoolean();
        String fingerprint = text(in);
        int count = in.readUnsignedShort();
        Set<String> groups = new HashSet<>();
        for (int i = 0; i < count; i++) {
            groups.add(text(in));
        }
        int password = in.readUnsignedByte();
        if (password >= PasswordState.values().length) {
            throw new FormatException("unknown password state " + password);
        }
        return new PamAnswer.Granted(
                new UnixAccount(name, uid, shell, groups),
                roleGroupsExist,
                fingerprint,
                List.of(PasswordState.values()).get(password));
    }

    private static int kind(DataInputStream in) throws IOException {
        int version = in.readUnsignedByte();
        if (version != VERSION) {
            throw new FormatException("version " + version + " where " + VERSION + " is spoken");
        }
        return in.readUnsignedByte();
    }

    private static String text(DataInputStream in) throws IOException {
        int length = in.readUnsignedShort();
        if (length > in.available()) {
            throw new FormatException("a text is longer than its frame");
        }
        byte[] utf8 = in.readNBytes(length);
        return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8)).toString();
    }

    private static void requireEnd(DataInputStream in) throws IOException {
        if (in.available() > 0) {
            throw new FormatException(in.available() + " bytes too many");
        }
    }
}
