/** Serves and searches the manual in the web UI. */
@NullMarked
package org.corelink.feature.manual;

import org.jspecify.annotations.NullMarked;
