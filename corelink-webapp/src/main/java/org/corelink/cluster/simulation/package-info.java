/** Simulated nodes for demonstrations and tests. */
@NullMarked
package org.corelink.cluster.simulation;

import org.jspecify.annotations.NullMarked;
