/** Makes, schedules and releases reservations, from commands, pages and the API, on any node. */
@NullMarked
package org.corelink.job.reservation;

import org.jspecify.annotations.NullMarked;
