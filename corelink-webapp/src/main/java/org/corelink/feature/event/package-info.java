/** The History pages: incidents, events and the records of cards. */
@NullMarked
package org.corelink.feature.event;

import org.jspecify.annotations.NullMarked;
