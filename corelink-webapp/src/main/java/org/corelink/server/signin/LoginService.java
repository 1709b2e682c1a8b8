package org.corelink.server.signin;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.corelink.auth.AccessDecision;
import org.corelink.auth.AccountReview;
import org.corelink.auth.LoginLinks;
import org.corelink.auth.PamLoginModule;
import org.corelink.auth.PasswordCache;
import org.corelink.auth.Permission;
import org.corelink.auth.SessionGuard;
import org.corelink.auth.SignIn;
import org.corelink.auth.SignInDialogs;
import org.corelink.auth.SignInMethod;
import org.corelink.auth.StepUp;
import org.corelink.auth.access.AuditFile;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.LastSignIns;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.RoleFile;
import org.corelink.auth.access.Roles;
import org.corelink.auth.access.SignInAccess;
import org.corelink.auth.access.TokenFile;
import org.corelink.auth.pam.AccountCheck;
import org.corelink.auth.pam.PamClient;
import org.corelink.auth.pam.PamPool;
import org.corelink.auth.pam.ProcessEnder;
import org.corelink.feature.admin.users.LinkCommand;
import org.corelink.feature.admin.users.LinkHosts;
import org.corelink.feature.display.DisplayLinks;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.server.config.BrowserAccess;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.LoggedTask;
import org.corelink.shared.StartException;
import org.corelink.shared.TaskThread;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.tls.SiteCertificate;
import org.corelink.ui.context.Console;
import org.jspecify.annotations.Nullable;

/** The components of sign-in. They start before the web server and stop after it. */
public final class LoginService implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(LoginService.class.getName());

    /** Twice in the minute in which a locked account must be out. */
    private static final Duration REVIEW = Duration.ofSeconds(30);

    private static final int SALT_BYTES = 32;

    private final AccountCheck accounts;
    private final RoleFile roles;
    private final LastSignIns audit;
    private final Path auditFile;
    private final ConsoleRealm realm;
    private final SignIn signIn;
    private final SignInDialogs dialogs;
    private final SessionGuard sessions;
    private final AccountReview review;
    private final LoginLinks links;
    private final LinkCommand linkCommand;
    private final PasswordCache passwords;
    private final TokenFile tokens;
    private final DisplayLinks displays;
    private final TaskThread reviews = new TaskThread("login-review");
    private final TaskThread groups = new TaskThread("login-groups");
    private final Map<String, Future<AccessDecision>> checks = new ConcurrentHashMap<>();
    private final ExecutorService writer = BlockingThreads.upTo(1, "login-sessions");

    private LoginService(
            AccountCheck accounts,
            RoleFile roles,
            ServerConfig config,
            LinkHosts linkHosts,
            BooleanSupplier isLoopbackOnly) {
        this.accounts = accounts;
        this.roles = roles;
        auditFile = config.data().resolve("audit.log");
        audit = new LastSignIns(new AuditFile(auditFile));
        sessions = new SessionGuard(
                config.data().resolve("sessions"), config.settings().idleLimit(), audit);
        ConsoleSettings settings = config.settings();
        Predicate<SignInMethod> allowed =
                method -> settings.loginLinks().allows(method, AccountCheck.hasCustomRules(settings.pamService()));
        review = new AccountReview(accounts, roles, sessions, allowed);
        links = new LoginLinks(accounts, roles, allowed, audit);
        linkCommand = new LinkCommand(
                links, linkHosts, config.certificate(), !(accounts instanceof PamClient), isLoopbackOnly);
        realm = new ConsoleRealm(new PamConfiguration(accounts, roles), audit);
        signIn = realm.signIn();
        dialogs = new SignInDialogs(signIn);
        passwords = new PasswordCache(new SignInPasswords(signIn), salt());
        tokens = new TokenFile(config.data().resolve(TokenFile.NAME));
        displays = new DisplayLinks(config.data().resolve(DisplayLinks.NAME), audit, InstantSource.system());
    }

    private static byte[] salt() {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        return salt;
    }

    /** Where accounts come from. */
    @FunctionalInterface
    public interface Accounts {
        /** Those of this host. */
        static AccountCheck ofThisHost(ServerConfig config) throws IOException {
            return AccountCheck.ofThisHost(config.settings().pamService(), Role.groupNames(), config.data());
        }

        /** The same through a PAM process that this one did not start, and could not: it is not root. */
        static Accounts behind(Path socket) {
            return _ -> new PamClient(socket);
        }

        /** Makes them ready to be asked. */
        AccountCheck open(ServerConfig config) throws IOException;
    }

    /**
     * Starts it.
     *
     * @throws StartException if the accounts cannot be asked
     */
    public static LoginService start(ServerConfig config, Accounts accounts, BooleanSupplier isLoopbackOnly)
            throws StartException {
        try {
            LinkHosts linkHosts = linkHosts(config);
            long uid = RunningProcess.ownerOf(LinuxProcess.PROC.resolve("self"));
            AccountCheck check = accounts.open(config);
            AccountCheck.missingRules(config.settings().pamService())
                    .ifPresent(warning -> LOG.log(System.Logger.Level.WARNING, warning));
            // PAM only runs in this process if a user has started it without root.
            RoleFile roles = new RoleFile(
                    config.data().resolve("roles"),
                    check instanceof PamPool ? OptionalLong.of(uid) : OptionalLong.empty());
            LoginService login = new LoginService(check, roles, config, linkHosts, isLoopbackOnly);
            login.startTimers();
            return login;
        } catch (IOException e) {
            throw new StartException(
                    "Can't set up sign-in: " + ErrorText.of(e) + ". Fix this and start CoreLink again.", e);
        }
    }

    private static LinkHosts linkHosts(ServerConfig config) throws StartException {
        BrowserAccess access = config.settings().access();
        Optional<SiteCertificate.PemFiles> certificate = access.certificate();
        return new LinkHosts(
                config.name(),
                access.path().text(),
                access.publicNames(),
                !access.proxies().isEmpty(),
                certificate.isPresent()
                        ? SiteCertificate.read(certificate.get()).names()
                        : Set.of());
    }

    private void startTimers() {
        reviews.repeat("account review", REVIEW, this::reviewAll);
        groups.repeat("role group lookup", REVIEW, roles::lookForGroups);
        writer.execute(() -> audit.load(auditFile));
    }

    /** Ends old sessions. Called every second; never waits. */
    public void sweep() {
        sessions.sweep(step -> writer.execute(new LoggedTask("session expiry", step)));
    }

    private void reviewAll() {
        try {
            review.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public ConsoleRealm realm() {
        return realm;
    }

    SignIn signIn() {
        return signIn;
    }

    SignInDialogs dialogs() {
        return dialogs;
    }

    /** Who may sign in. Without root, PAM checks only the password of the user who started CoreLink. */
    SignInAccess access() {
        SignInAccess access = roles.access();
        boolean limited = accounts instanceof PamPool && access.equals(SignInAccess.EVERYBODY);
        return limited ? SignInAccess.UNKNOWN : access;
    }

    LoginLinks links() {
        return links;
    }

    public SessionGuard sessions() {
        return sessions;
    }

    /** The passwords that programs send along with each request. */
    public PasswordCache passwords() {
        return passwords;
    }

    public TokenFile tokens() {
        return tokens;
    }

    public DisplayLinks displays() {
        return displays;
    }

    /** Blocks while PAM is asked. A user's parallel commands share one check, because PAM only takes a few at a time. */
    public AccessDecision decide(String user) throws InterruptedException {
        FutureTask<AccessDecision> own = new FutureTask<>(() -> AccessDecision.ask(accounts, roles, user));
        Future<AccessDecision> check = checks.putIfAbsent(user, own);
        if (check == null) {
            check = own;
            own.run();
            checks.remove(user, own);
        }
        try {
            return check.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InterruptedException interrupt) {
                throw interrupt;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Adds the parts that show people and their roles. */
    public void addTo(Console console) {
        console.add(AccountCheck.class, accounts);
        console.add(AccountReview.class, review);
        console.add(LoginLinks.class, links);
        console.add(LinkCommand.class, linkCommand);
        console.add(RoleFile.class, roles);
        console.add(LastSignIns.class, audit);
        console.add(DisplayLinks.class, displays);
        console.add(TokenFile.class, tokens);
    }

    public AuditLog audit() {
        return audit;
    }

    public Permission permission() {
        return new Permission(sessions, review, audit);
    }

    public StepUp stepUp() {
        return new StepUp(signIn, dialogs, sessions, links);
    }

    /** Ends processes of this node; empty where this console cannot do so as root. */
    public Optional<ProcessEnder> processEnder() {
        return accounts.processEnder();
    }

    @Override
    public void close() {
        reviews.close();
        groups.close();
        writer.shutdownNow();
        tokens.saveUses();
        accounts.close();
    }

    /** The JAAS configuration with a single login module. */
    static final class PamConfiguration extends Configuration {
        private final AppConfigurationEntry entry;

        PamConfiguration(AccountCheck accounts, Roles roles) {
            entry = new AppConfigurationEntry(
                    PamLoginModule.class.getName(),
                    LoginModuleControlFlag.REQUIRED,
                    Map.of(PamLoginModule.ACCOUNTS, accounts, PamLoginModule.ROLES, roles));
        }

        @Override
        public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String application) {
            return SignIn.APPLICATION.equals(application) ? new AppConfigurationEntry[] {entry} : null;
        }
    }
}
