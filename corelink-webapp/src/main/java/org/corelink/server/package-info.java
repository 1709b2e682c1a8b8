/** Starts Tomcat and all parts of the server, connects them, and stops them. */
@NullMarked
package org.corelink.server;

import org.jspecify.annotations.NullMarked;
