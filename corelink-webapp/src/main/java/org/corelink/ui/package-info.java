/** {@link org.corelink.ui.Feature}, through which a feature adds its pages, endpoints and commands. */
@NullMarked
package org.corelink.ui;

import org.jspecify.annotations.NullMarked;
