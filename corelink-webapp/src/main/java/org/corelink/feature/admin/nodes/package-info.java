/** Admin &rsaquo; Nodes: turns on encryption, invites nodes, and lists them. */
@NullMarked
package org.corelink.feature.admin.nodes;

import org.jspecify.annotations.NullMarked;
