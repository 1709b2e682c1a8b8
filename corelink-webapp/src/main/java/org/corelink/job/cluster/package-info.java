/**
 * The jobs of the whole cluster: copies of other nodes' records, jobs on several nodes, and stalls. Start with
 * {@link org.corelink.job.cluster.JobTracker}.
 */
@NullMarked
package org.corelink.job.cluster;

import org.jspecify.annotations.NullMarked;
