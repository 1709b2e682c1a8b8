/** The alert types, the conditions that find them on a node, and their texts. */
@NullMarked
package org.corelink.cluster.health;

import org.jspecify.annotations.NullMarked;
