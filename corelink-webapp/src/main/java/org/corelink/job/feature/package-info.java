@NullMarked
package org.corelink.job.feature;

import org.jspecify.annotations.NullMarked;
