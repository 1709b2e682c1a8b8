@NullMarked
package org.corelink.feature.usage.report;

import org.jspecify.annotations.NullMarked;
