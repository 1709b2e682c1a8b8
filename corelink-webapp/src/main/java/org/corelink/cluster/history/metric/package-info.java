/** Stores metrics on disk, by the minute for a month and by the hour for a year. */
@NullMarked
package org.corelink.cluster.history.metric;

import org.jspecify.annotations.NullMarked;
