@NullMarked
package org.corelink.job.reservation;

import org.jspecify.annotations.NullMarked;
