@NullMarked
package org.corelink.ui.table;

import org.jspecify.annotations.NullMarked;
