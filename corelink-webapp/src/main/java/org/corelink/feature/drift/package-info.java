/** Finds nodes and cards that differ from their equals. */
@NullMarked
package org.corelink.feature.drift;

import org.jspecify.annotations.NullMarked;
