package org.corelink.host.cli;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.NodeCertificate;
import org.corelink.host.terminal.Terminal;
import org.corelink.server.Version;
import org.corelink.server.config.BrowserAccess;
import org.corelink.shared.tls.SiteCertificate;

/** Prints the addresses and the CA of a console that was started just now. */
final class ConsoleAddresses {
    private final Terminal terminal;
    private final BrowserAccess access;
    private final Optional<SiteCertificate> site;

    /** {@code site} is the certificate that browsers get for its names. */
    ConsoleAddresses(Terminal terminal, BrowserAccess access, Optional<SiteCertificate> site) {
        this.terminal = terminal;
        this.access = access;
        this.site = site;
    }

    void print(HostNames names, int port, NodeCertificate certificate, Instant now) {
        List<String> uncovered =
                certificate.uncovered().stream().filter(name -> !isOfSite(name)).toList();
        // A person needs one of each kind.
        long most = terminal.width().isPresent() ? 1 : Long.MAX_VALUE;
        terminal.print("CoreLink " + Version.CURRENT + " on " + names.name());
        Stream.of(names.name(), names.qualifiedName())
                .filter(Objects::nonNull)
                .filter(name -> HostNames.isDnsName(name) && !uncovered.contains(name.toLowerCase(Locale.ROOT)))
                .distinct()
                .limit(most)
                .forEach(name -> printAddress(name, port));
        names.addresses().stream()
                .filter(address -> !address.isLoopbackAddress())
                .filter(address -> !uncovered.contains(address.getHostAddress()))
                .sorted(Comparator.comparing(Inet6Address.class::isInstance)) // IPv4 is easier to type.
                .limit(most)
                .forEach(address -> printAddress(inUrl(address), port));
        printAddress("localhost", port);
        terminal.print("CA certificate " + certificate.ca().file() + (certificate.caIsNew() ? " (new)" : ""));
        terminal.print("CA SHA-256     " + certificate.ca().fingerprint());
        if (certificate.reason() != null) {
            terminal.print("Issued a new certificate for this node (" + certificate.reason() + ")");
        }
        if (certificate.reminder() != null) {
            terminal.printError(certificate.reminder());
        }
        site.ifPresent(own -> reportProblems(own, names, now));
        certificate.shortNames().stream()
                .filter(uncovered::contains)
                .forEach(name -> terminal.print(
                        "The name " + name + " also works, with a CA certificate downloaded after this node joined."));
        List<String> invalid = uncovered.stream()
                .filter(name -> !certificate.shortNames().contains(name))
                .toList();
        if (!invalid.isEmpty()) {
            terminal.printError("The certificate doesn't cover " + String.join(", ", invalid)
                    + ". Browsers will show a warning there, so use one of the URLs above."
                    + (invalid.contains(names.name().toLowerCase(Locale.ROOT))
                            ? " If the CA is from another node, run 'corelink invite' there and paste its command"
                                    + " here. A new CA covers the names in --node-names."
                            : ""));
        }
    }

    private boolean isOfSite(String name) {
        return site.filter(own -> own.covers(name) || own.addresses().contains(name))
                .isPresent();
    }

    private void reportProblems(SiteCertificate own, HostNames names, Instant now) {
        String file = access.certificate()
                .map(files -> files.certificate().toString())
                .orElse("");
        if (now.isAfter(own.end())) {
            terminal.printError(
                    "The certificate in " + file + " expired at " + own.end() + ", so browsers show a warning."
                            + " Renew it. CoreLink picks up the new files without a restart.");
        }
        if (Stream.concat(names.dnsNames().stream(), access.publicNames().stream())
                .noneMatch(this::isOfSite)) {
            terminal.printError("The certificate in " + file + " doesn't cover any of this node's names ("
                    + String.join(", ", names.dnsNames()) + "). It's only used for: "
                    + Stream.of(own.names(), own.addresses())
                            .flatMap(each -> each.stream().sorted())
                            .collect(Collectors.joining(", ")));
        }
    }

    private void printAddress(String host, int port) {
        terminal.print("  " + access.address(host, port));
    }

    private static String inUrl(InetAddress address) {
        return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
    }
}
