@NullMarked
package org.corelink.node.exec;

import org.jspecify.annotations.NullMarked;
