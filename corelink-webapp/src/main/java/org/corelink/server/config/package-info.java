/** The server's settings, from options, the settings file and environment variables. */
@NullMarked
package org.corelink.server.config;

import org.jspecify.annotations.NullMarked;
