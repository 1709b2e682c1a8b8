@NullMarked
package org.corelink.node.syscall;

import org.jspecify.annotations.NullMarked;
