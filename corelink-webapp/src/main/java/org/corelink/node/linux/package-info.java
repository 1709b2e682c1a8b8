/**
 * Reads processes, cgroups, mounts, login sessions and host counters, with one parser per kernel file, and reports what it can't read as
 * unknown, never as zero.
 */
@NullMarked
package org.corelink.node.linux;

import org.jspecify.annotations.NullMarked;
