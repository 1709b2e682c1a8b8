@NullMarked
package org.corelink.server.config;

import org.jspecify.annotations.NullMarked;
