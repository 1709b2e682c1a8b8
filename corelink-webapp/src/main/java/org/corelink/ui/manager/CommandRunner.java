package org.corelink.ui.manager;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.auth.FormToken;
import org.corelink.auth.PasswordQuestion;
import org.corelink.auth.Permission;
import org.corelink.auth.Permission.Verdict;
import org.corelink.auth.StepUp;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.shared.Impure;
import org.corelink.ui.manager.AdminCommand.Caller;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;
import org.corelink.ui.page.AdminForm;
import org.corelink.ui.page.ReaderZone;

/**
 * Where every command passes, from the text interface and from the page: it asks whether the person may, runs the command, and
 * notes it in the audit log. Any thread; blocks for as long as the account is asked for.
 */
@Impure
public final class CommandRunner {
    private static final System.Logger LOG = System.getLogger(CommandRunner.class.getName());
    private static final String WAITING = WaitingForm.class.getName();

    private final Commands commands;
    private final Permission permission;
    private final StepUp stepUp;
    private final AuditLog audit;

    public CommandRunner(Commands commands, Permission permission, StepUp stepUp, AuditLog audit) {
        this.stepUp = stepUp;
        this.commands = commands;
        this.permission = permission;
        this.audit = audit;
    }

    public sealed interface Outcome {
        /** The command, or the attempt to find it, has answered. */
        record Answered(CommandResult answer) implements Outcome {}

        /** The person may not. */
        record Denied() implements Outcome {}

        /** The person may, after giving the password again. */
        record PasswordNeeded() implements Outcome {}
    }

    public List<AdminCommand> commands() {
        return commands.all();
    }

    public Outcome serve(HttpServletRequest request, String name, Map<String, List<String>> given)
            throws InterruptedException {
        AdminCommand command = commands.find(name).orElse(null);
        Verdict verdict = permission.ask(
                request,
                command == null ? Effect.READS.role() : command.effect().role());
        if (verdict == Verdict.DENIED) {
            return new Outcome.Denied();
        }
        if (command == null) {
            return note(
                    request,
                    name,
                    Set.of(),
                    given,
                    CommandResult.failed("Unknown command [" + name + "]. Available commands: "
                            + String.join(
                                    ", ",
                                    commands.all().stream()
                                            .map(AdminCommand::name)
                                            .toList())));
        }
        Set<String> shown = command.parameters().stream()
                .filter(parameter -> parameter.kind() != Parameter.Kind.SECRET)
                .map(Parameter::name)
                .collect(Collectors.toSet());
        if (verdict == Verdict.PASSWORD_NEEDED && command.effect().isPasswordNeeded()) {
            return commands.refusal(command, given, caller(request))
                    .map(refusal -> note(request, name, shown, given, refusal))
                    .orElseGet(Outcome.PasswordNeeded::new);
        }
        return note(request, name, shown, given, run(request, command, given));
    }

    /**
     * Runs a command for a form. If the password must be entered again, the next page asks for it, and sends the same form.
     */
    public Outcome serveForm(HttpServletRequest request, String name) throws InterruptedException {
        Optional<String> problem = stepUp.problem(request);
        Map<String, List<String>> fields = withPasswords(request.getSession(), fields(request));
        Outcome outcome = problem.isEmpty()
                ? serve(request, name, fields)
                : admits(request) ? new Outcome.PasswordNeeded() : new Outcome.Denied();
        if (outcome instanceof Outcome.PasswordNeeded) {
            request.getSession()
                    .setAttribute(AdminForm.QUESTION, PasswordQuestion.of(request, name, problem.orElse(null)));
            request.getSession().setAttribute(WAITING, new WaitingForm(fields));
        }
        return outcome;
    }

    /** The form that waits for the person's password. The page repeats it without its own passwords, so the session keeps these. */
    private record WaitingForm(Map<String, List<String>> fields) {}

    private static Map<String, List<String>> withPasswords(HttpSession session, Map<String, List<String>> fields) {
        if (session.getAttribute(WAITING) instanceof WaitingForm(Map<String, List<String>> whole)) {
            Map<String, List<String>> repeated = new HashMap<>(whole);
            repeated.keySet().removeIf(PasswordQuestion::isPassword);
            if (repeated.equals(fields)) {
                session.removeAttribute(WAITING);
                return whole;
            }
        }
        return fields;
    }

    /** Whether the person may look at what the manager shows by itself. */
    public boolean admits(HttpServletRequest request) throws InterruptedException {
        return permission.ask(request, Effect.READS.role()) != Verdict.DENIED;
    }

    private CommandResult run(HttpServletRequest request, AdminCommand command, Map<String, List<String>> given) {
        try {
            return commands.run(command, given, caller(request));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "The admin command " + command.name() + " failed.", e);
            return CommandResult.failed("Internal error. Check the CoreLink log for details");
        }
    }

    private static Caller caller(HttpServletRequest request) {
        String address = request.getRequestURL().toString();
        String origin =
                address.substring(0, address.length() - request.getRequestURI().length()) + request.getContextPath();
        return new Caller(request.getRemoteUser(), ReaderZone.of(request), origin);
    }

    /** Notes the command with the values of these parameters. Any other value is a secret, or may be a password. */
    private Outcome note(
            HttpServletRequest request,
            String name,
            Set<String> shown,
            Map<String, List<String>> given,
            CommandResult answer) {
        // What a caller chooses stands in values: keys are not quoted.
        String parameters = given.entrySet().stream()
                .map(parameter -> parameter.getKey() + "="
                        + (shown.contains(parameter.getKey()) ? String.join(",", parameter.getValue()) : "..."))
                .collect(Collectors.joining("&"));
        audit.record(AuditEvent.of("manager", request.getRemoteAddr(), request.getRemoteUser())
                .with("command", name)
                .with("parameters", parameters)
                .with("result", new CommandResult(answer.done(), answer.audit(), "").firstLine()));
        return new Outcome.Answered(answer);
    }

    /** The parameters of a form, without token and password. */
    public static Map<String, List<String>> fields(HttpServletRequest request) {
        Map<String, List<String>> fields = parameters(request);
        fields.keySet().removeAll(Set.of(FormToken.NAME, PasswordQuestion.PASSWORD, PasswordQuestion.ANSWER));
        return fields;
    }

    public static Map<String, List<String>> parameters(HttpServletRequest request) {
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        request.getParameterMap().forEach((name, values) -> parameters.put(name, Arrays.asList(values)));
        return parameters;
    }
}
