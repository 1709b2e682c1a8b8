package org.corelink.cluster.search;

import org.jspecify.annotations.Nullable;

/**
 * What the result of a search depends on besides the rows.
 *
 * @param nowNanos in the time base of {@link System#nanoTime()}
 * @param user who searches; null for a program without an account
 */
public record SearchContext(long nowNanos, @Nullable String user) {}
