/** Writes and sends the monthly usage report. */
@NullMarked
package org.corelink.feature.alert.report;

import org.jspecify.annotations.NullMarked;
