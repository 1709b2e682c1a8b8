/** Output on the terminal, clients of the server, and what {@code top} and {@code may-restart} show. */
@NullMarked
package org.corelink.host.terminal;

import org.jspecify.annotations.NullMarked;
