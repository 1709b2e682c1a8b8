/** Declares, checks and runs the commands of the Manager API. */
@NullMarked
package org.corelink.ui.manager;

import org.jspecify.annotations.NullMarked;
