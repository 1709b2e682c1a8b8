@NullMarked
package org.corelink.server.process;

import org.jspecify.annotations.NullMarked;
