/** What a node publishes about its use: GPU time and energy by user, the load and exits of jobs, and served models. */
@NullMarked
package org.corelink.node.usage;

import org.jspecify.annotations.NullMarked;
