/** Tomcat's connectors and TLS, and the valves and filters that check each request. */
@NullMarked
package org.corelink.server.tomcat;

import org.jspecify.annotations.NullMarked;
