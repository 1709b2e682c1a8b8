/** Programs that end, hang, print too much or do not exist. */
@NullMarked
package org.corelink.node.owner;

import org.jspecify.annotations.NullMarked;
