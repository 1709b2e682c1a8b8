@NullMarked
package org.corelink.node.gpu.source;

import org.jspecify.annotations.NullMarked;
