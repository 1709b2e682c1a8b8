/** System calls that Java lacks: the exits of other processes, the owners and traffic of sockets, and terminals. */
@NullMarked
package org.corelink.node.syscall;

import org.jspecify.annotations.NullMarked;
