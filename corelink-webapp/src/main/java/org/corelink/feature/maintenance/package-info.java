/** Drains nodes, tells whether one is in use, and wakes those that sleep. */
@NullMarked
package org.corelink.feature.maintenance;

import org.jspecify.annotations.NullMarked;
