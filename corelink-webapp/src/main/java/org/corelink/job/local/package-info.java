/** {@link org.corelink.job.local.JobRecorder} finds this node's jobs and their results, and stores their records. */
@NullMarked
package org.corelink.job.local;

import org.jspecify.annotations.NullMarked;
