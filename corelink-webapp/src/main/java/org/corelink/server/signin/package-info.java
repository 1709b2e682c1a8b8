/** Connects Tomcat's authentication and sessions to {@code auth}. */
@NullMarked
package org.corelink.server.signin;

import org.jspecify.annotations.NullMarked;
