/**
 * Reads processes, cgroups, mounts, login sessions and host counters, with one parser per kernel file. What can't be read is unknown: an
 * empty {@code Optional}, NaN or an exception, but never zero.
 */
@NullMarked
package org.corelink.node.linux;

import org.jspecify.annotations.NullMarked;
