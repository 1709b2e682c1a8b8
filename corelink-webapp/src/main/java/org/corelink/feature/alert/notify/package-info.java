@NullMarked
package org.corelink.feature.alert.notify;

import org.jspecify.annotations.NullMarked;
