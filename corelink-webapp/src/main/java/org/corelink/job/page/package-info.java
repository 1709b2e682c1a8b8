@NullMarked
package org.corelink.job.page;

import org.jspecify.annotations.NullMarked;
