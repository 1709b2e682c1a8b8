/** Lays out tables for a terminal, including the GPU table of {@code nodes} and {@code top}. */
@NullMarked
package org.corelink.ui.table;

import org.jspecify.annotations.NullMarked;
