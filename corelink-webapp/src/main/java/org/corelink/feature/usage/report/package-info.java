/** Sums up GPU-hours, idle time and energy costs for a period. */
@NullMarked
package org.corelink.feature.usage.report;

import org.jspecify.annotations.NullMarked;
