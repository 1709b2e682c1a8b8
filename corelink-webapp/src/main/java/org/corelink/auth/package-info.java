/** Signs users in with passwords and links, and keeps their sessions. */
@NullMarked
package org.corelink.auth;

import org.jspecify.annotations.NullMarked;
