/** Finds the user to whom a process, container or pod belongs. */
@NullMarked
package org.corelink.node.owner;

import org.jspecify.annotations.NullMarked;
