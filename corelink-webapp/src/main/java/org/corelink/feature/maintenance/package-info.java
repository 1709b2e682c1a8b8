/** Wakes nodes that are off, and finds out when a node was last used. */
@NullMarked
package org.corelink.feature.maintenance;

import org.jspecify.annotations.NullMarked;
