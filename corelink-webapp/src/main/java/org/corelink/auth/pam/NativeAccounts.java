package org.corelink.auth.pam;

import com.sun.jna.ptr.PointerByReference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.auth.pam.LinuxPam.PamConversation;
import org.corelink.auth.pam.PamPrompt.Prompter;
import org.corelink.auth.pam.PamSupervisor.PamProcess;
import org.corelink.shared.PrintableText;
import org.jvnet.libpam.impl.PAMLibrary.pam_conv;
import org.jvnet.libpam.impl.PAMLibrary.pam_handle_t;

/**
 * PAM and the host's user database, called in this process. May block for long and, if a module is broken, crash: see
 * {@link PamPool} and {@link PamProcess}. Any thread.
 */
final class NativeAccounts implements AccountCheck {
    private static final System.Logger LOG = System.getLogger(NativeAccounts.class.getName());
    private static final LinuxPam.FailDelay NO_DELAY = (_, _, _) -> {};

    /**
     * PAM_SERVICE_ERR, PAM_SYSTEM_ERR, PAM_BUF_ERR and PAM_AUTHINFO_UNAVAIL. While a directory service is restarted, its people stay
     * signed in. For a password, these count as a refusal, because some modules answer so for unknown names only.
     */
    private static final Set<Integer> UNAVAILABLE = Set.of(3, 4, 5, 9);

    private static final int MAX_NAME_LENGTH = 64;

    private final LinuxPam pam = LinuxPam.load();
    private final PamServiceFile service;
    private final Set<String> roleGroups;

    /**
     * Nothing is asked yet.
     *
     * @param roleGroups the groups that {@link PamAnswer.Granted#roleGroupsExist} is about
     */
    NativeAccounts(PamServiceFile service, Set<String> roleGroups) {
        this.service = service;
        this.roleGroups = roleGroups;
    }

    @Override
    public PamAnswer ask(PamQuestion question) {
        PamReplies replies = PamReplies.to(question);
        Optional<PamAnswer> first = judge(service.name(), question, replies);
        Optional<PamAnswer> no = first.isEmpty()
                ? first
                : replies.withCodeApart()
                        .map(apart -> judge(service.name(), question, apart))
                        .orElse(first);
        // The account is read after PAM was asked, so that an unknown name takes as long as a wrong password.
        return no.or(() -> checkHostRules(question))
                .orElseGet(() -> UnixAccounts.find(question.user())
                        .<PamAnswer>map(this::grant)
                        .orElseGet(PamAnswer.Refused::new));
    }

    /** The refusal by the host's account rules, or empty. A PAM service that the administrator wrote decides alone. */
    private Optional<PamAnswer> checkHostRules(PamQuestion question) {
        Optional<Path> folder = service.ownFolder();
        PamQuestion review = PamQuestion.review(question.user());
        Optional<PamAnswer> refusal = Optional.empty();
        try {
            for (String name : folder.isEmpty() ? List.<String>of() : HostAccountRules.writeTo(folder.get())) {
                refusal = judge(name, review, PamReplies.to(review));
                if (refusal.isEmpty()) {
                    break;
                }
            }
        } catch (IOException e) {
            return Optional.of(
                    new PamAnswer.Failed("Can't copy the host's PAM account rules (" + e.getMessage() + ")"));
        }
        if (refusal.isPresent() && question.password().isPresent()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The password of {0} was correct, but the account rules in /etc/pam.d/common-account or"
                        + " system-auth denied the sign-in. To give CoreLink other rules, create /etc/pam.d/corelink.",
                    PrintableText.clean(question.user(), MAX_NAME_LENGTH));
        }
        return refusal;
    }

    private PamAnswer.Granted grant(UnixAccount account) {
        String passwordHash = ShadowFile.passwordHash(account.name());
        return new PamAnswer.Granted(
                account,
                roleGroups.stream().anyMatch(UnixAccounts::groupExists),
                ShadowFile.fingerprint(account, passwordHash),
                ShadowFile.stateOf(passwordHash, service.ownFolder().isEmpty()));
    }

    /** PAM's no, or empty if it has none. */
    private Optional<PamAnswer> judge(String name, PamQuestion question, PamReplies replies) {
        // Both must live until pam_end: native code holds them, which the garbage collector does not know.
        PamConversation answers = new PamConversation(replies);
        pam_conv conversation = new pam_conv(answers);
        PointerByReference created = new PointerByReference();
        int status = start(name, question.user(), conversation, created);
        if (status != LinuxPam.PAM_SUCCESS) {
            return Optional.of(new PamAnswer.Failed("PAM service " + name + " failed to start (error " + status + ")"));
        }
        pam_handle_t handle = new pam_handle_t(created.getValue());
        try {
            status = judge(handle, question);
            if (status == LinuxPam.PAM_NEW_AUTHTOK_REQD && question.password().isPresent()) {
                String reason = pam.pam_strerror(handle, status);
                status = question.prompter().equals(Prompter.NOBODY)
                        ? status
                        : changePassword(question.user(), conversation);
                if (status != LinuxPam.PAM_SUCCESS) {
                    String said = replies.lastNote().isEmpty() ? reason : replies.lastNote();
                    return Optional.of(new PamAnswer.PasswordExpired(said));
                }
            }
        } finally {
            pam.pam_end(handle, status);
            java.lang.ref.Reference.reachabilityFence(conversation);
            java.lang.ref.Reference.reachabilityFence(answers);
        }
        if (question.password().isEmpty() && UNAVAILABLE.contains(status)) {
            return Optional.of(new PamAnswer.Failed("PAM could not look up the account (error " + status + ")"));
        }
        return status == LinuxPam.PAM_SUCCESS ? Optional.empty() : Optional.of(new PamAnswer.Refused());
    }

    /** Lets the person replace an expired password, by the rules of the command passwd. */
    private int changePassword(String user, pam_conv conversation) {
        PointerByReference created = new PointerByReference();
        int status = pam.pam_start("passwd", user, conversation, created);
        if (status != LinuxPam.PAM_SUCCESS) {
            return status;
        }
        pam_handle_t handle = new pam_handle_t(created.getValue());
        status = pam.pam_chauthtok(handle, LinuxPam.PAM_CHANGE_EXPIRED_AUTHTOK);
        if (status != LinuxPam.PAM_SUCCESS) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Could not change the expired password of {0}: {1}",
                    user,
                    pam.pam_strerror(handle, status));
        }
        pam.pam_end(handle, status);
        return status;
    }

    private int start(String name, String user, pam_conv conversation, PointerByReference created) {
        Optional<Path> folder = service.ownFolder();
        if (folder.isEmpty()) {
            return pam.pam_start(name, user, conversation, created);
        }
        try {
            return pam.pam_start_confdir(name, user, conversation, folder.get().toString(), created);
        } catch (UnsatisfiedLinkError e) {
            LOG.log(System.Logger.Level.DEBUG, "Linux-PAM before 1.4", e);
            return pam.pam_start(PamServiceFile.OLD, user, conversation, created);
        }
    }

    /** Both steps: a locked account fails the first, an expired one only the second. */
    private int judge(pam_handle_t handle, PamQuestion question) {
        if (!question.remoteHost().isEmpty()) {
            pam.pam_set_item(handle, LinuxPam.PAM_RHOST, question.remoteHost());
        }
        // The delay after a refusal is made by who asks, without holding a thread here.
        pam.pam_set_item(handle, LinuxPam.PAM_FAIL_DELAY, NO_DELAY);
        // What modules report helps a person to answer.
        int silent = question.prompter().equals(Prompter.NOBODY) ? LinuxPam.PAM_SILENT : 0;
        if (question.password().isPresent()) {
            int status = pam.pam_authenticate(handle, silent | LinuxPam.PAM_DISALLOW_NULL_AUTHTOK);
            if (status != LinuxPam.PAM_SUCCESS) {
                return refused("pam_authenticate", handle, status);
            }
        }
        int status = pam.pam_acct_mgmt(handle, silent);
        if (question.password().isPresent()
                && status != LinuxPam.PAM_SUCCESS
                && status != LinuxPam.PAM_NEW_AUTHTOK_REQD) {
            logAccountDenial(question.user(), handle, status);
        }
        return status == LinuxPam.PAM_SUCCESS ? status : refused("pam_acct_mgmt", handle, status);
    }

    /** The user only sees the usual refusal, so this is the administrator's only clue. */
    private void logAccountDenial(String user, pam_handle_t handle, int status) {
        String next = status == LinuxPam.PAM_PERM_DENIED
                ? "With SSSD and Active Directory, add \"ad_gpo_map_interactive = +" + service.name()
                        + "\" to the domain in /etc/sssd/sssd.conf and restart sssd. Otherwise, check the access rules"
                        + " (FreeIPA HBAC, pam_access) for this service."
                : "Check whether the account is locked or expired, and whether its directory service is reachable.";
        LOG.log(
                System.Logger.Level.WARNING,
                "The password of {0} was correct, but the account check of PAM service {1} denied the sign-in ({2})."
                        + " {3}",
                PrintableText.clean(user, MAX_NAME_LENGTH),
                service.name(),
                pam.pam_strerror(handle, status),
                next);
    }

    private int refused(String step, pam_handle_t handle, int status) {
        LOG.log(System.Logger.Level.DEBUG, "{0}: {1}", step, pam.pam_strerror(handle, status));
        return status;
    }
}
