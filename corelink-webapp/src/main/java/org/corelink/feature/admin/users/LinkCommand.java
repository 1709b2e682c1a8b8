package org.corelink.feature.admin.users;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.corelink.auth.LoginLinks;
import org.corelink.auth.LoginLinks.Requester;
import org.corelink.auth.access.AccessRefusal;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.shared.tls.CaTrust.PemCertificate;
import org.corelink.shared.tls.SiteCertificate;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.LocalReply;
import org.corelink.ui.terminal.LocalRequest;

/** The server side of {@code corelink login}. Only the link goes to standard output, so that scripts can open it. */
@Impure
public final class LinkCommand {
    public static final String NAME = "login";

    private static final System.Logger LOG = System.getLogger(LinkCommand.class.getName());
    private static final Executor LOOKUPS = BlockingThreads.upTo(1, "login-lookup");
    private static final int FAILED = 1;

    private static final String JSON = "json";
    private static final String SSH = "ssh=";
    private static final String LAN = "lan=";

    private final LoginLinks links;
    private final LinkHosts hosts;
    private final Path certificate;
    private final boolean isRunByUser;
    private final BooleanSupplier isLoopbackOnly;

    /** @param isRunByUser false in the container of {@code corelink start}, whose user ID nobody has proven to be theirs */
    public LinkCommand(
            LoginLinks links, LinkHosts hosts, Path certificate, boolean isRunByUser, BooleanSupplier isLoopbackOnly) {
        this.certificate = certificate;
        this.links = links;
        this.hosts = hosts;
        this.isRunByUser = isRunByUser;
        this.isLoopbackOnly = isLoopbackOnly;
    }

    /**
     * The arguments that a client sends. The addresses only affect the host names in its own output.
     *
     * @param sshAddress the IP address that the user's SSH client connected to; empty for none
     * @param lanAddress this node's main IP address; empty for none
     */
    public static List<String> arguments(boolean json, String sshAddress, String lanAddress) {
        return List.of(json ? JSON : "text", SSH + sshAddress, LAN + lanAddress);
    }

    LocalReply run(LocalRequest request) throws InterruptedException {
        Caller caller = request.caller();
        Requester requester =
                new Requester(caller.uid(), caller.user(), caller.sudoUser(), isRunByUser && caller.ownsServer());
        return switch (links.create(requester, Instant.now())) {
            case LoginLinks.Refused(AccessRefusal reason) ->
                LocalReply.failure(FAILED, LinkText.refusal(reason, requester));
            case LoginLinks.Created link -> reply(link, request.arguments(), request.httpsPort());
        };
    }

    private LocalReply reply(LoginLinks.Created link, List<String> arguments, int port) {
        List<String> bases = isLoopbackOnly.getAsBoolean()
                ? List.of(hosts.localUrl(port))
                : hosts.urls(
                        port, isNodeCertified() && nodeResolves(), address(arguments, SSH), address(arguments, LAN));
        List<String> urls = bases.stream()
                .map(base -> base + LoginLinks.PATH + "#" + link.token())
                .toList();
        return arguments.contains(JSON)
                ? LocalReply.ok(LinkText.json(link, urls))
                : new LocalReply(0, urls.getFirst() + "\n", LinkText.explanation(link, urls, port));
    }

    private static Optional<InetAddress> address(List<String> arguments, String prefix) {
        try {
            return arguments.stream()
                    .filter(argument -> argument.startsWith(prefix) && argument.length() > prefix.length())
                    .findFirst()
                    .map(argument -> InetAddress.ofLiteral(argument.substring(prefix.length())));
        } catch (IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "Ignoring an invalid IP address from corelink login.", e);
            return Optional.empty();
        }
    }

    /** Whether the node's name is in its default certificate. Browsers with an earlier CA certificate block a joined node's short name. */
    private boolean isNodeCertified() {
        try {
            return SiteCertificate.namesOf(PemCertificate.read(certificate)).contains(hosts.node());
        } catch (IOException | CertificateException e) {
            LOG.log(System.Logger.Level.WARNING, "Can''t read the host names in the certificate: {0}", e.getMessage());
            return false;
        }
    }

    /** A name server that takes more than a second counts as no. */
    private boolean nodeResolves() {
        return CompletableFuture.supplyAsync(() -> resolves(hosts.node()), LOOKUPS)
                .completeOnTimeout(false, 1, TimeUnit.SECONDS)
                .join();
    }

    private static boolean resolves(String name) {
        try {
            return InetAddress.getAllByName(name).length > 0;
        } catch (UnknownHostException e) {
            LOG.log(System.Logger.Level.DEBUG, "The node's name doesn't resolve.", e);
            return false;
        }
    }
}
