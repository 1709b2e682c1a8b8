package org.corelink.host.cli;

import java.util.Optional;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.server.config.SiteFiles;
import org.corelink.shared.StartException;
import org.corelink.shared.tls.SiteCertificate;
import org.corelink.shared.tls.SiteCertificate.PemFiles;

/** The options for a certificate that browsers trust already. */
record CertificateOptions(SiteFiles given) {
    void check(HostCommand command) {
        if (given.certificate().isPresent() != given.privateKey().isPresent()) {
            throw command.invalid(
                    "--certificate and --private-key must be used together, such as with fullchain.pem and"
                            + " privkey.pem.");
        }
    }

    /**
     * Reads the files.
     *
     * @throws StartException with the cause and the next step
     */
    Optional<SiteCertificate> read() throws StartException {
        Optional<PemFiles> files = given.files();
        return files.isEmpty() ? Optional.empty() : Optional.of(SiteCertificate.read(files.get()));
    }

    /** Copies certificate and key for the container, which cannot read those of other users. */
    void copy(CertificateStore store, HostNames names) throws StartException, StoreException {
        Optional<SiteCertificate> site = read();
        if (site.isPresent()) {
            store.saveSiteCertificate(
                    names, new KeyedCertificate(site.get().key(), site.get().chain()));
        }
    }
}
