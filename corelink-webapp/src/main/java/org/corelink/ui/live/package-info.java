/** Live updates of open pages: timing, message and channel. */
@NullMarked
package org.corelink.ui.live;

import org.jspecify.annotations.NullMarked;
