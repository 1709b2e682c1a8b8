/** The endpoint for commands on this node, which identifies callers through the kernel and has {@code lib/local} as its client. */
@NullMarked
package org.corelink.ui.terminal;

import org.jspecify.annotations.NullMarked;
