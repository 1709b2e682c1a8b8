/** The Jobs tab and the page of one job. */
@NullMarked
package org.corelink.job.page;

import org.jspecify.annotations.NullMarked;
