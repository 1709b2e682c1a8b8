@NullMarked
package org.corelink.job.kill;

import org.jspecify.annotations.NullMarked;
