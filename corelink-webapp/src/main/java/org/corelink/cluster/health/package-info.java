/** The table of problems, and since when each of them exists. */
@NullMarked
package org.corelink.cluster.health;

import org.jspecify.annotations.NullMarked;
