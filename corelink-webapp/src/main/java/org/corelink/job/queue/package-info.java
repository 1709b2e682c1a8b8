@NullMarked
package org.corelink.job.queue;

import org.jspecify.annotations.NullMarked;
