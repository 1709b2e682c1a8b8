/** Counts and stores the GPU-hours and energy of users, and collects those of other nodes. */
@NullMarked
package org.corelink.feature.usage.hours;

import org.jspecify.annotations.NullMarked;
