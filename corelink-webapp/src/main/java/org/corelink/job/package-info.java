/** The {@link org.corelink.job.JobRecord}, which the node that runs a job writes and other nodes copy. */
@NullMarked
package org.corelink.job;

import org.jspecify.annotations.NullMarked;
