/**
 * Nodes join a cluster, renew their certificates and keys, and are evicted.
 *
 * <p>To join, a node connects to the inviting one, which has the CA (TLS 1.3, TCP 47102). It compares the key of the CA with the
 * pasted hash before it sends anything. To renew, a joined node identifies itself by its certificate (TCP 47103).
 *
 * <pre>
 * message  = length u32 (of what follows), at most 32 KiB
 * content  = version u8 = 1, kind u8, clock u64 (ms since 1970), count u8, count x (length u16, bytes)
 * join     = content of kind 1 (PKCS #10), proof
 * joined   = content of kind 17 (inviter, chain PEM, keyring, mode), proof
 * renew    = content of kind 2 (nothing, or PKCS #10)
 * renewed  = content of kind 19 (keyring, perhaps chain PEM)
 * rejected = content of kind 18 (reason); with proof if a node joins
 * proof    = HMAC-SHA256(token, "corelink-join/1 request" or "... reply", LF, SHA-256(binding), SHA-256(content))
 * binding  = tls-exporter of the connection (RFC 9266), 32 bytes
 * </pre>
 *
 * <p>A joining node offers the ALPN protocol {@code corelink-join/2}. If it's accepted, the request may include the node's short name, which the
 * CA adds to its name constraints (permitted {@code ws2}, excluded {@code .ws2}). The node sends an empty message once it has stored the response.
 * Without that message, the same name can reuse the invitation from the same IP address. Earlier releases negotiate no protocol, so a connection
 * that ends without an error completes their join. At each renewal, a node takes the CA certificate from the handshake if it has the same key
 * and more short names.
 *
 * <p>One name outside a CA copy's constraints invalidates a whole certificate. So a joined node's default certificate has no short name, and a
 * second one is chosen by SNI. Each is renewed with its own request. With {@code corelink-join/3}, the response is followed by the default
 * certificate (if a short name was requested), each version of the CA certificate, and an empty message. {@code corelink-renew/2} sends the
 * versions in the same way.
 *
 * <p>HTTPS handshakes include the present CA certificate and up to six of the oldest, which is where earlier releases look for a {@code sites}
 * fingerprint. {@code /ca.pem?sha256=FINGERPRINT} returns any version.
 */
@NullMarked
package org.corelink.host.enrolment;

import org.jspecify.annotations.NullMarked;
