/** Jobs: what is running, how it ended, and what stalls it. A job is a launcher and its workers, on any number of nodes. */
@NullMarked
package org.corelink.job.list;

import org.jspecify.annotations.NullMarked;
