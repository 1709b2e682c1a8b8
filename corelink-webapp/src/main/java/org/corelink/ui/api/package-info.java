/**
 * The interfaces for programs: cluster as JSON and CSV, events, metrics. {@link org.corelink.ui.api.Api} maps a request to
 * a response and is pure; the servlets connect it to the container.
 */
@NullMarked
package org.corelink.ui.api;

import org.jspecify.annotations.NullMarked;
