/** Reads, watches and writes settings and state files, with size limits, timeouts and clear errors. */
@NullMarked
package org.corelink.shared.files;

import org.jspecify.annotations.NullMarked;
