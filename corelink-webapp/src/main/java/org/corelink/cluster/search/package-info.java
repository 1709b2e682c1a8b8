/** The search language, and which rows and columns a user has chosen. */
@NullMarked
package org.corelink.cluster.search;

import org.jspecify.annotations.NullMarked;
