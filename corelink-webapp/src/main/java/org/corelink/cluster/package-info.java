/** The state of all nodes as an immutable view, with its rows, its columns and the difference between two views. */
@NullMarked
package org.corelink.cluster;

import org.jspecify.annotations.NullMarked;
