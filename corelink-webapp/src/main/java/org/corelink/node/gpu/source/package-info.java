/** What the sources of GPU samples share: their interface, the choice among them, and what they add from the kernel. */
@NullMarked
package org.corelink.node.gpu.source;

import org.jspecify.annotations.NullMarked;
