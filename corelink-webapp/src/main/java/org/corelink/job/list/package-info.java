/** The list of jobs and reservations that the Jobs tab, {@code corelink jobs} and the API share. */
@NullMarked
package org.corelink.job.list;

import org.jspecify.annotations.NullMarked;
