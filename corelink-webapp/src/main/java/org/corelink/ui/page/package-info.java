/** What all pages share, such as the frame, assets and time zone, and the About and error pages. */
@NullMarked
package org.corelink.ui.page;

import org.jspecify.annotations.NullMarked;
