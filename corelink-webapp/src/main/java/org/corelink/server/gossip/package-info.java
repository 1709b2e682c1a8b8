/** The server's gossip identity, keys and peers, and the switch to encrypted traffic. */
@NullMarked
package org.corelink.server.gossip;

import org.jspecify.annotations.NullMarked;
