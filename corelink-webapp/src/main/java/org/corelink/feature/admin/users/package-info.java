/** The people who have signed in, with their roles and sessions. */
@NullMarked
package org.corelink.feature.admin.users;

import org.jspecify.annotations.NullMarked;
