/** Applies built-in and custom rules to the cluster, which fires and resolves alerts. */
@NullMarked
package org.corelink.feature.alert.rule;

import org.jspecify.annotations.NullMarked;
