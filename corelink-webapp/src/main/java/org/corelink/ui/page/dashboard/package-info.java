@NullMarked
package org.corelink.ui.page.dashboard;

import org.jspecify.annotations.NullMarked;
