/**
 * Writes the records of this node's jobs. Start with {@link org.corelink.job.local.JobRecorder}.
 */
@NullMarked
package org.corelink.job.local;

import org.jspecify.annotations.NullMarked;
