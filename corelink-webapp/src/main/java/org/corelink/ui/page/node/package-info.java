/** The page of one node. */
@NullMarked
package org.corelink.ui.page.node;

import org.jspecify.annotations.NullMarked;
