package org.corelink.server.tomcat;

import java.net.InetAddress;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketProcessorBase;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.corelink.shared.tls.SiteCertificate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the certificate for browsers that open the console by its IP address, and so send no name. They get that of the site if it is
 * for an address. Local programs, such as the terminal commands, get that of the node.
 */
final class AddressTls extends HttpsEndpoint {
    /** To which address the connection goes whose handshake runs on this thread. */
    private final ThreadLocal<@Nullable String> address = new ThreadLocal<>();

    @Override
    protected SocketProcessorBase<NioChannel> createSocketProcessor(
            SocketWrapperBase<NioChannel> connection, SocketEvent first) {
        return new SocketProcessor(connection, first) {
            @Override
            protected void doRun() {
                address.set(socketWrapper.getLocalAddr());
                try {
                    super.doRun();
                } finally {
                    address.remove();
                }
            }
        };
    }

    @Override
    protected SSLHostConfig getSSLHostConfig(@Nullable String name) {
        String local = address.get();
        boolean isByAddress = (name == null || name.equals(getDefaultSSLHostConfigName()))
                && local != null
                && !InetAddress.ofLiteral(local).isLoopbackAddress();
        // Without such a certificate, this finds that of the node.
        return super.getSSLHostConfig(isByAddress ? SiteCertificate.FOR_ADDRESSES : name);
    }
}
