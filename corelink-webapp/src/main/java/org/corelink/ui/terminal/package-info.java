/** The endpoint for commands on this node, which identifies its callers through the kernel. {@code lib/local} is its client. */
@NullMarked
package org.corelink.ui.terminal;

import org.jspecify.annotations.NullMarked;
