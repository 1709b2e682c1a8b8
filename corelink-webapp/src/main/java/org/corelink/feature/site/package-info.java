/** Shows the summaries of other CoreLink clusters. */
@NullMarked
package org.corelink.feature.site;

import org.jspecify.annotations.NullMarked;
