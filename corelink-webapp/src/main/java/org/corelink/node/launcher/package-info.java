/** Finds the launcher of a GPU process, such as torchrun or a notebook, and the name of its program. */
@NullMarked
package org.corelink.node.launcher;

import org.jspecify.annotations.NullMarked;
