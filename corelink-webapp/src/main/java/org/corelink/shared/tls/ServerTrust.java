package org.corelink.shared.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.X509TrustManager;
import org.corelink.shared.Impure;

/** Decides which servers a client trusts. Java compares the name of the host itself, because this is no extended trust manager. */
@Impure
public abstract class ServerTrust implements X509TrustManager {
    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("a client accepts no connections");
    }

    @Override
    public final X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
