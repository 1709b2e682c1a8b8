@NullMarked
package org.corelink.server.tomcat;

import org.jspecify.annotations.NullMarked;
