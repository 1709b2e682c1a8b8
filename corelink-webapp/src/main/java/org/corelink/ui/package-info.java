/** A package for each feature of the console. {@link org.corelink.ui.Feature} is what they have in common. */
@NullMarked
package org.corelink.ui;

import org.jspecify.annotations.NullMarked;
