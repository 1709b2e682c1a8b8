/** Records the cluster's events and recent samples, in memory and on disk. */
@NullMarked
package org.corelink.cluster.history;

import org.jspecify.annotations.NullMarked;
