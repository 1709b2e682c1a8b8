/** How much GPU memory a model needs, and which nodes have that much available. */
@NullMarked
package org.corelink.cluster.fit;

import org.jspecify.annotations.NullMarked;
