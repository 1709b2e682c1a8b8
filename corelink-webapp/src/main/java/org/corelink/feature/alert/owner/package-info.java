@NullMarked
package org.corelink.feature.alert.owner;

import org.jspecify.annotations.NullMarked;
