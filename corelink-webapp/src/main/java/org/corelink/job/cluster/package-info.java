/** {@link org.corelink.job.cluster.JobTracker} joins the records of all nodes into jobs, and finds stalls. */
@NullMarked
package org.corelink.job.cluster;

import org.jspecify.annotations.NullMarked;
