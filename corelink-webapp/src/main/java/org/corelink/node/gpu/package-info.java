/** A GPU as a value: its metrics, inventory and processes, and whether it is free. */
@NullMarked
package org.corelink.node.gpu;

import org.jspecify.annotations.NullMarked;
