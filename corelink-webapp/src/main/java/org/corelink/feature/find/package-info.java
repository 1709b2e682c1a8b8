/** The Ctrl-K search for nodes, users, jobs, pages and sections of the manual. */
@NullMarked
package org.corelink.feature.find;

import org.jspecify.annotations.NullMarked;
