package org.corelink.auth.pam;

import com.sun.jna.Callback;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.corelink.shared.Impure;
import org.jvnet.libpam.impl.PAMLibrary;
import org.jvnet.libpam.impl.PAMLibrary.pam_conv.PamCallback;

/**
 * What libpam4j's binding of Linux-PAM lacks. Its class {@code PAM} is not used: it sets no {@code PAM_RHOST}, and asks for
 * groups with functions of libc that share one buffer between threads. Signatures as in pam_set_item(3) and pam_start(3).
 */
@Impure
interface LinuxPam extends PAMLibrary {
    /** Item: the client's address. */
    int PAM_RHOST = 4;

    /** Item: who waits after a refusal. */
    int PAM_FAIL_DELAY = 10;

    /** Flag: no messages for a terminal. */
    int PAM_SILENT = 0x8000;

    /** Flag of pam_authenticate: rejects accounts without a password, even if the PAM service accepts them. */
    int PAM_DISALLOW_NULL_AUTHTOK = 1;

    /** Result of pam_acct_mgmt: an access rule denies the account. */
    int PAM_PERM_DENIED = 6;

    /** Result of pam_acct_mgmt: the password has expired. */
    int PAM_NEW_AUTHTOK_REQD = 12;

    /** Flag of pam_chauthtok. */
    int PAM_CHANGE_EXPIRED_AUTHTOK = 0x20;

    static LinuxPam load() {
        // On 64-bit ARM, JNA searches the folder of 32-bit ARM. libpam4j loads the library again.
        NativeLibrary.addSearchPath("pam", "/usr/lib/" + System.getProperty("os.arch") + "-linux-gnu");
        return Native.load("pam", LinuxPam.class, Map.of(Library.OPTION_STRING_ENCODING, "UTF-8"));
    }

    /** Sets an item that is a function. */
    int pam_set_item(pam_handle_t handle, int item, Callback value);

    /** As pam_start, with the folder in which the service lies. Linux-PAM 1.4 and later. */
    int pam_start_confdir(String service, String user, pam_conv conversation, String folder, PointerByReference handle);

    int pam_chauthtok(pam_handle_t handle, int flags);

    /** The function behind {@link #PAM_FAIL_DELAY}: waits, or does not. */
    interface FailDelay extends Callback {
        /** Called after a refusal. */
        void callback(int status, int microseconds, Pointer data);
    }

    /** Passes the questions of PAM modules to {@link PamReplies}. */
    static final class PamConversation implements PamCallback {
        private static final System.Logger LOG = System.getLogger(PamConversation.class.getName());

        /** As PAM_MAX_NUM_MSG of Linux-PAM. */
        private static final int MAX_MESSAGES = 32;

        /** {@code struct pam_response}: a pointer and an int, padded. */
        private static final int RESPONSE_BYTES = 2 * Native.POINTER_SIZE;

        private final PamReplies replies;

        PamConversation(PamReplies replies) {
            this.replies = replies;
        }

        @Override
        public int callback(int count, Pointer messages, Pointer responses, Pointer data) {
            if (count <= 0 || count > MAX_MESSAGES) {
                return PAMLibrary.PAM_CONV_ERR;
            }
            Pointer array = LibC.INSTANCE.calloc(new NativeLong(count), new NativeLong(RESPONSE_BYTES));
            int prompts = 0;
            for (int i = 0; i < count; i++) {
                Message message = Message.at(messages.getPointer((long) Native.POINTER_SIZE * i));
                if (message.isPrompt()) {
                    Optional<String> reply = reply(message, prompts++ > 0);
                    if (reply.isEmpty()) {
                        free(array, count);
                        return PAMLibrary.PAM_CONV_ERR;
                    }
                    array.setPointer((long) RESPONSE_BYTES * i, copy(reply.get()));
                } else {
                    replies.note(message.text);
                }
            }
            responses.setPointer(0, array);
            return PAMLibrary.PAM_SUCCESS;
        }

        private Optional<String> reply(Message message, boolean isWithPassword) {
            try {
                return replies.reply(message.text, message.style == PAMLibrary.PAM_PROMPT_ECHO_OFF, isWithPassword);
            } catch (InterruptedException e) {
                LOG.log(System.Logger.Level.DEBUG, "nobody waits for this sign-in any more", e);
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }

        /** {@code struct pam_message}. */
        private record Message(int style, String text) {
            static Message at(Pointer message) {
                Pointer text = message.getPointer(Native.POINTER_SIZE);
                return new Message(message.getInt(0), text == null ? "" : text.getString(0, "UTF-8"));
            }

            /** Others are information and errors. */
            boolean isPrompt() {
                return style == PAMLibrary.PAM_PROMPT_ECHO_OFF || style == PAMLibrary.PAM_PROMPT_ECHO_ON;
            }
        }

        private static void free(Pointer array, int count) {
            for (int i = 0; i < count; i++) {
                Pointer text = array.getPointer((long) RESPONSE_BYTES * i);
                if (text != null) {
                    text.clear(text.getString(0).length());
                    LibC.INSTANCE.free(text);
                }
            }
            LibC.INSTANCE.free(array);
        }

        private static Pointer copy(String text) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            Pointer copy = LibC.INSTANCE.calloc(new NativeLong(utf8.length + 1L), new NativeLong(1));
            copy.write(0, utf8, 0, utf8.length);
            return copy;
        }
    }
}
