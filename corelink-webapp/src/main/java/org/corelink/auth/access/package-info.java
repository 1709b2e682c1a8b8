/** Roles, API tokens and the audit log. */
@NullMarked
package org.corelink.auth.access;

import org.jspecify.annotations.NullMarked;
