/** Starts the parts of the other job packages, and registers their pages, endpoints and commands. */
@NullMarked
package org.corelink.job.feature;

import org.jspecify.annotations.NullMarked;
