/** Certificates and authorities that this node trusts or presents. */
@NullMarked
package org.corelink.shared.tls;

import org.jspecify.annotations.NullMarked;
