/** Reservations and the allocations of schedulers, as the values that a node publishes. */
@NullMarked
package org.corelink.node.reservation;

import org.jspecify.annotations.NullMarked;
