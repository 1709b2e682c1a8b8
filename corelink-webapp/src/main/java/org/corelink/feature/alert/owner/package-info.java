/** Notifies users about their own jobs, sweeps and watched searches. */
@NullMarked
package org.corelink.feature.alert.owner;

import org.jspecify.annotations.NullMarked;
