/** The Admin tab, and the Manager API commands for the server itself. */
@NullMarked
package org.corelink.feature.admin;

import org.jspecify.annotations.NullMarked;
