/** Decides who gets which of this node's GPUs, and stores who holds them. */
@NullMarked
package org.corelink.job.queue;

import org.jspecify.annotations.NullMarked;
