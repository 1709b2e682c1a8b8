/** Pushes changed cells to open pages. */
@NullMarked
package org.corelink.ui.live;

import org.jspecify.annotations.NullMarked;
