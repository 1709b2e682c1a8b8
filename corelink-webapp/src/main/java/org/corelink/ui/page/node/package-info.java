@NullMarked
package org.corelink.ui.page.node;

import org.jspecify.annotations.NullMarked;
