/** What CoreLink's commands and pages need to know of Slurm's own queue. */
@NullMarked
package org.corelink.job.slurm;

import org.jspecify.annotations.NullMarked;
