@NullMarked
package org.corelink.feature.manual;

import org.jspecify.annotations.NullMarked;
