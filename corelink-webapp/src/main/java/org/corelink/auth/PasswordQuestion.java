package org.corelink.auth;

import jakarta.servlet.http.HttpServletRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.pam.PamPrompt;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * A form that waits until the user has entered the password again.
 *
 * @param subject what the form does, for the title
 * @param action address of the form within the application
 * @param fields of the form, without token and password
 * @param problem key of the message that says why the last password was not accepted; null if none was entered
 * @param prompt what PAM asks after the password; null if it asks for the password
 * @param method how the user signed in. A link session confirms with a fresh link, in the password's field
 */
@Impure
public record PasswordQuestion(
        String subject,
        String action,
        Map<String, String> fields,
        @Nullable String problem,
        @Nullable PamPrompt prompt,
        SignInMethod method) {
    /** Name of the field with the password. */
    public static final String PASSWORD = "password";

    /** Name of the field with the answer to {@link #prompt}. */
    public static final String ANSWER = "answer";

    /** Whether a field has a password, which no page may repeat: {@code password}, {@code smtp-password}. */
    public static boolean isPassword(String field) {
        return field.endsWith(PASSWORD);
    }

    /** The question for the form of a request. */
    public static PasswordQuestion of(HttpServletRequest request, String subject, @Nullable String problem) {
        Map<String, String> fields = new LinkedHashMap<>();
        request.getParameterMap().forEach((name, values) -> fields.put(name, values[0]));
        fields.remove(FormToken.NAME);
        fields.keySet().removeIf(PasswordQuestion::isPassword);
        fields.remove(ANSWER);
        String action = request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
        SignInMethod method =
                request.getUserPrincipal() instanceof UserPrincipal user ? user.method() : SignInMethod.PASSWORD;
        return new PasswordQuestion(subject, action, fields, problem, SignInDialogs.prompt(request), method);
    }

    /** The command that prints a link which can confirm this form; empty if it takes the password. */
    public String linkCommand() {
        return switch (method) {
            case PASSWORD -> "";
            case SUDO_LINK -> "sudo corelink login";
            case VIEWER_LINK, NAMED_LINK, OWNER_LINK, ROOT_LINK -> "corelink login";
        };
    }
}
