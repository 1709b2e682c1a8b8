/** The Usage page and its API. */
@NullMarked
package org.corelink.feature.usage;

import org.jspecify.annotations.NullMarked;
