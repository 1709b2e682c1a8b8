@NullMarked
package org.corelink.feature.usage.hours;

import org.jspecify.annotations.NullMarked;
