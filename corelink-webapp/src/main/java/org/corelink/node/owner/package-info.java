/**
 * Runs external programs: each with a time limit, with bounded output, and without a shell. Finds the users of processes
 * and containers.
 */
@NullMarked
package org.corelink.node.owner;

import org.jspecify.annotations.NullMarked;
