/** Decides who may kill a job or process, and carries that out for commands and pages. */
@NullMarked
package org.corelink.job.kill;

import org.jspecify.annotations.NullMarked;
