/**
 * Registers the commands that list things in a terminal or act on jobs, and writes the output of {@code nodes}, {@code status},
 * {@code models} and {@code gpu-report}.
 */
@NullMarked
package org.corelink.feature.terminal;

import org.jspecify.annotations.NullMarked;
