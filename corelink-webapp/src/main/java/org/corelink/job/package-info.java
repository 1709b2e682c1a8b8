/**
 * Job records. The node that runs a job writes its one {@link org.corelink.job.JobRecord} from events, and other nodes show copies.
 *
 * <pre>
 * run, process exits, Slurm, GPU samples -&gt; local.JobRecorder -&gt; local.JobJournal
 *                                                 |
 *                                        cluster.JobExchange -&gt; other nodes' cluster.JobTracker
 * </pre>
 */
@NullMarked
package org.corelink.job;

import org.jspecify.annotations.NullMarked;
