/** The commands {@code jobs}, {@code logs}, {@code wait} and {@code kill}, and the job IDs that they take. */
@NullMarked
package org.corelink.job.command;

import org.jspecify.annotations.NullMarked;
