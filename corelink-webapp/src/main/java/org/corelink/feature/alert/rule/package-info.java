@NullMarked
package org.corelink.feature.alert.rule;

import org.jspecify.annotations.NullMarked;
