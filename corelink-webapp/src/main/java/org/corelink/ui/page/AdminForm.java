package org.corelink.ui.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import org.corelink.auth.FormToken;
import org.corelink.auth.PasswordQuestion;
import org.corelink.auth.PersonRequest;
import org.corelink.auth.access.Role;
import org.jspecify.annotations.Nullable;

/** What the pages with forms for administrators share: the token, the question about the password, and the result. */
@Named
@RequestScoped
public class AdminForm {
    /** Session attribute: the {@link PasswordQuestion} that the next page shows. */
    public static final String QUESTION = AdminForm.class.getName() + ".question";

    /** Session attribute: the result of the last form. */
    public static final String RESULT = AdminForm.class.getName() + ".result";

    /** Session attribute: further lines of that result, such as a new token. */
    public static final String RESULT_BODY = AdminForm.class.getName() + ".body";

    /** Session attribute: the {@link RefusedForm} that the next page shows again. */
    private static final String REFUSED = AdminForm.class.getName() + ".refused";

    private static final ResourceBundle TEXTS = ResourceBundle.getBundle("org.corelink.ui.page.access", Locale.ROOT);

    private final HttpServletRequest request;
    private @Nullable RefusedForm refused;
    private String token = "";
    private String result = "";
    private String resultBody = "";
    private @Nullable PasswordQuestion question;

    /** The forms of this request's user. */
    @Inject
    public AdminForm(HttpServletRequest request) {
        this.request = request;
    }

    /** Whether the user may change something; checked again when the form is sent. */
    public boolean isAdmin() {
        return request.isUserInRole(Role.ADMIN.roleName());
    }

    /** Whether the user may have the node read now; checked again when the form is sent. */
    public boolean isOperator() {
        return request.isUserInRole(Role.OPERATOR.roleName());
    }

    /** One for all forms of the page. */
    public String getToken() {
        if (token.isEmpty()) {
            token = FormToken.forPage(request.getSession());
        }
        return token;
    }

    /** The next page shows the form of this request again, as it was typed, with the reason beside it. */
    public static void refuse(HttpServletRequest request, String reason) {
        PasswordQuestion form = PasswordQuestion.of(request, "", null);
        String address = form.action().substring(form.action().lastIndexOf('/') + 1);
        request.getSession().setAttribute(REFUSED, new RefusedForm(address, form.fields(), reason));
    }

    /**
     * A form that was not accepted.
     *
     * @param address last part of the address that takes it
     * @param fields without token and password
     */
    private record RefusedForm(String address, Map<String, String> fields, String reason) {
        private static final RefusedForm NONE = new RefusedForm("", Map.of(), "");

        /** Its action, and its rule if it has one, such as {@code "wait heat"}; or the command of the manager. */
        private String name() {
            return (fields.getOrDefault("action", address) + " " + fields.getOrDefault("rule", "")).strip();
        }
    }

    private RefusedForm refused() {
        if (refused == null) {
            refused = PersonRequest.take(request, REFUSED) instanceof RefusedForm last ? last : RefusedForm.NONE;
        }
        return refused;
    }

    private Optional<RefusedForm> refused(String form) {
        return Optional.of(refused()).filter(last -> last.name().equals(form));
    }

    /** The result of the last form, unless it is a reason that the form of one of these actions shows itself. */
    public String resultExcept(List<String> actions) {
        String last = getResult();
        return actions.contains(refused().fields().getOrDefault("action", "")) ? "" : last;
    }

    /** Why a form, such as {@code "add"} or {@code "wait heat"}, was not accepted; empty if it was. */
    public String problem(String form) {
        return refused(form).map(RefusedForm::reason).orElse("");
    }

    /** What the user typed into a form that was not accepted; otherwise the usual value. */
    public String typed(String form, String field, String usual) {
        return refused(form).map(last -> last.fields().get(field)).orElse(usual);
    }

    /** The result of the last form, once; empty for none. */
    public String getResult() {
        if (PersonRequest.take(request, RESULT) instanceof String text) {
            result = text;
            resultBody = PersonRequest.take(request, RESULT_BODY) instanceof String body ? body : "";
        }
        return result;
    }

    /** Further lines of that result, once; empty for none. */
    public String getResultBody() {
        return getResult().isEmpty() ? "" : resultBody;
    }

    /** Whether the last form was refused. */
    public boolean isFailed() {
        return !refused().reason().isEmpty();
    }

    /** What a confirmation is for, such as "to create the API token"; empty if only its subject is known. */
    public String purpose(String subject) {
        String key = "password.to." + subject;
        return TEXTS.containsKey(key) ? TEXTS.getString(key) : "";
    }

    /** The form that waits for the password, once; null if there is none. */
    public @Nullable PasswordQuestion getQuestion() {
        if (PersonRequest.take(request, QUESTION) instanceof PasswordQuestion waiting) {
            question = waiting;
        }
        return question;
    }
}
