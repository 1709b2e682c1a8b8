/** The dashboard: the GPU and node tables, the tiles and the search box. */
@NullMarked
package org.corelink.ui.page.dashboard;

import org.jspecify.annotations.NullMarked;
