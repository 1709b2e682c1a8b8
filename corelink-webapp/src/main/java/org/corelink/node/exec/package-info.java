/** Runs external programs, each with a time limit, with bounded output, and without a shell. */
@NullMarked
package org.corelink.node.exec;

import org.jspecify.annotations.NullMarked;
