@NullMarked
package org.corelink.node.launcher;

import org.jspecify.annotations.NullMarked;
