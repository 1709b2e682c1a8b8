/** Admin &rsaquo; Users: roles, sessions and sign-in links. */
@NullMarked
package org.corelink.feature.admin.users;

import org.jspecify.annotations.NullMarked;
