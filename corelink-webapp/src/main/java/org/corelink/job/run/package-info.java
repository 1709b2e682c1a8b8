@NullMarked
package org.corelink.job.run;

import org.jspecify.annotations.NullMarked;
