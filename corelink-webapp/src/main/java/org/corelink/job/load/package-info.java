/** Measures the CPU, RAM and I/O of this node's jobs, and finds out why their GPUs are waiting. */
@NullMarked
package org.corelink.job.load;

import org.jspecify.annotations.NullMarked;
