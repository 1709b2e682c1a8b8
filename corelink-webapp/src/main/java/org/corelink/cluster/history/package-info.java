/** Readings and events over time, in memory and on disk. */
@NullMarked
package org.corelink.cluster.history;

import org.jspecify.annotations.NullMarked;
