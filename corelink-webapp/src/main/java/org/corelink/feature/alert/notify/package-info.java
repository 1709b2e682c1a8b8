/** Reads the alert settings, and plans and delivers notifications to the admins' channels. */
@NullMarked
package org.corelink.feature.alert.notify;

import org.jspecify.annotations.NullMarked;
