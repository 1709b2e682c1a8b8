package org.corelink.host.cli;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import org.corelink.host.certificates.CertificateAuthority.Validity;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.NodeCertificate;
import org.corelink.shared.text.ShellWord;
import org.corelink.shared.tls.SiteCertificate;

/** Says which certificates expire if a container is left alone, when, and what renews them. */
record RenewalAdvice(CommandContext context, CertificateStore store, HostNames names) {
    void print(NodeCertificate certificate, Optional<SiteCertificate> site) throws StoreException {
        String agent = "keep this running on the host: corelink agent" + context.dataOption()
                + (context.options().hostName() == null ? "" : " --hostname " + ShellWord.of(names.name()))
                + (names.domain() == null ? "" : " --domain " + names.domain());
        Instant caEnd = certificate.ca().certificate().getNotAfter().toInstant();
        if (store.enrolment(names).membership().isPresent()) {
            store.presentCertificate(names)
                    .ifPresent(own -> print(
                            "This node's certificate",
                            own.getNotAfter().toInstant(),
                            "To renew it and the cluster's keys, " + agent));
        } else {
            store.joinedNodes(names)
                    .firstExpiry()
                    .ifPresent(end ->
                            print("A joined node's certificate", end, "For other nodes to renew theirs, " + agent));
            if (caEnd.isBefore(context.host().clock().instant().plus(Validity.UNATTENDED))) {
                print("The CA certificate", caEnd, "To renew it, " + agent);
            }
        }
        site.ifPresent(own -> print(
                "The container's copy of --certificate",
                own.end(),
                "After you renew the files, run: corelink restart"));
    }

    private void print(String subject, Instant end, String remedy) {
        context.terminal()
                .printProgress(subject + " is valid until " + LocalDate.ofInstant(end, ZoneOffset.UTC) + ". " + remedy);
    }
}
