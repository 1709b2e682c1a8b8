/** The readings of a month by minutes and of a year by hours, on disk. */
@NullMarked
package org.corelink.cluster.history.metric;

import org.jspecify.annotations.NullMarked;
