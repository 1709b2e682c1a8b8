package org.corelink.feature.admin.users;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.corelink.auth.AccessDecision;
import org.corelink.auth.AccountReview;
import org.corelink.auth.access.LastSignIns;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.RoleFile;
import org.corelink.auth.access.RoleGrant;
import org.corelink.auth.pam.AccountCheck;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.feature.admin.users.Person.AccountState;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.ui.Feature;
import org.corelink.ui.context.Console;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.terminal.LocalCommand;

/**
 * The people who have signed in, or have more rights than a viewer. PAM is asked about each account once a minute while the list is in
 * use, by few threads, so that people who sign in need not wait. Any thread.
 */
@Impure
public final class People implements Feature {
    private static final int THREADS = 2;
    private static final long FRESH = Duration.ofMinutes(1).toNanos();
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final Console console;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final ExecutorService questions = BlockingThreads.upTo(THREADS, "people");

    /** The people of this console, whose sign-in must have started when they are asked for. */
    public People(Console console) {
        this.console = console;
    }

    @Override
    public List<AdminCommand> commands() {
        return List.of(new RoleCommand(this).command());
    }

    @Override
    public List<LocalCommand> localCommands() {
        return List.of(
                LocalCommand.forAnyone(
                        LinkCommand.NAME,
                        request -> console.get(LinkCommand.class).run(request)),
                LocalCommand.forViewers(
                        RoleAction.SYNTAX,
                        (request, arguments) -> new RoleAction(console, request.caller(), arguments).run()));
    }

    private RoleFile roles() {
        return console.get(RoleFile.class);
    }

    /** What PAM has answered about an account, and when. */
    private record Answer(PamAnswer answer, long nanos) {}

    /**
     * Everybody by name, without closed accounts that have no rights. Accounts about which PAM does not answer within a second are
     * unknown; the next list has them.
     */
    List<Person> all() throws InterruptedException {
        Map<String, Instant> times = console.get(LastSignIns.class).times();
        Set<String> names = new TreeSet<>(times.keySet());
        Set<String> privileged = roles().privileged();
        names.addAll(privileged);
        long now = System.nanoTime();
        List<Callable<PamAnswer>> old = names.stream()
                .filter(name ->
                        !answers.containsKey(name) || now - answers.get(name).nanos() > FRESH)
                .<Callable<PamAnswer>>map(name -> () -> ask(name))
                .toList();
        var _ = questions.invokeAll(old, WAIT.toMillis(), TimeUnit.MILLISECONDS);
        return names.stream()
                .map(name -> person(name, Optional.ofNullable(times.get(name))))
                .filter(person -> person.state() != AccountState.CLOSED || privileged.contains(person.name()))
                .sorted(Comparator.comparing(Person::name, String.CASE_INSENSITIVE_ORDER))
                .toList();
    }

    private Person person(String name, Optional<Instant> signedIn) {
        if (name.equals(UnixAccount.ROOT.name()) && signedIn.isPresent()) {
            return new Person(name, AccountState.ROOT, Optional.empty(), signedIn);
        }
        Answer known = answers.get(name);
        if (known == null) {
            return new Person(name, AccountState.UNKNOWN, Optional.empty(), signedIn);
        }
        Optional<PamAnswer.Granted> account = granted(known.answer());
        return new Person(
                name,
                account.isPresent() ? AccountState.OPEN : AccountState.CLOSED,
                account.flatMap(roles()::grant),
                signedIn);
    }

    /** Asks PAM now. An account about which it does not answer stays as it was. */
    private PamAnswer ask(String name) throws InterruptedException {
        PamAnswer answer = console.get(AccountCheck.class).ask(PamQuestion.review(name));
        if (answer instanceof PamAnswer.Granted || answer instanceof PamAnswer.Refused) {
            answers.put(name, new Answer(answer, System.nanoTime()));
        }
        return answer;
    }

    /** An account that may sign in, if it has a role. */
    private static Optional<PamAnswer.Granted> granted(PamAnswer answer) {
        return AccessDecision.of(answer, _ -> Set.of(Role.VIEWER)) instanceof AccessDecision.Allowed allowed
                ? Optional.of(allowed.account())
                : Optional.empty();
    }

    /**
     * Gives a person this role, also in open sessions. A person with a lower role than before has to sign in again.
     *
     * @return the name of the person as the host spells it
     * @throws IllegalArgumentException if the person cannot have this role; the message states the cause and the next step
     * @throws IOException if the file of roles cannot be read or written
     */
    synchronized String set(String name, Role role) throws IOException, InterruptedException {
        PamAnswer.Granted person = account(name);
        String spelled = person.account().name();
        boolean isAdmin = roles().of(person).contains(Role.ADMIN);
        if (isAdmin
                && role != Role.ADMIN
                && all().stream()
                        .noneMatch(
                                other -> other.is(Role.ADMIN) && !other.name().equals(spelled))) {
            throw new IllegalArgumentException(spelled + " is the only admin. Make someone else an admin first");
        }
        roles().set(person, role);
        var _ = console.get(AccountReview.class).review(spelled);
        return spelled;
    }

    Optional<Role> roleOf(String name) throws InterruptedException {
        return roles().grant(account(name)).map(RoleGrant::role);
    }

    private PamAnswer.Granted account(String name) throws InterruptedException {
        return granted(ask(name))
                .orElseThrow(() -> new IllegalArgumentException("This node has no account \"" + name
                        + "\" that can sign in. Check the spelling, or create the account first"));
    }

    @Override
    public void close() {
        questions.shutdownNow();
    }
}
