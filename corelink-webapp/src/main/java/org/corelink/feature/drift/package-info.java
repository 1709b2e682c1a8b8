/** Finds nodes and GPUs that differ from their peers. */
@NullMarked
package org.corelink.feature.drift;

import org.jspecify.annotations.NullMarked;
