/** The rules of snapshots, on files in memory. */
@NullMarked
package org.corelink.host.snapshot;

import org.jspecify.annotations.NullMarked;
