/** The HTTP API's routing, and its endpoints for the cluster, history, streams and metrics. */
@NullMarked
package org.corelink.ui.api;

import org.jspecify.annotations.NullMarked;
