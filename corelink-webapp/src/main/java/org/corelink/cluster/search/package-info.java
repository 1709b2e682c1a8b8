/** The search language for GPUs and jobs, and the rows and columns that a user has chosen. */
@NullMarked
package org.corelink.cluster.search;

import org.jspecify.annotations.NullMarked;
