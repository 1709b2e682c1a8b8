@NullMarked
package org.corelink.job.command;

import org.jspecify.annotations.NullMarked;
