/** The server as a process: its log, its periodic tasks, and its reactions to signals, suspension and a full heap. */
@NullMarked
package org.corelink.server.process;

import org.jspecify.annotations.NullMarked;
