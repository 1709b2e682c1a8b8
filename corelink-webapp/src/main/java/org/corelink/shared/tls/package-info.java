/** Certificates and authorities that this host trusts or presents. */
@NullMarked
package org.corelink.shared.tls;

import org.jspecify.annotations.NullMarked;
