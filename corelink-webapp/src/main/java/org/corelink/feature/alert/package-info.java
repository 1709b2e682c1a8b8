/** The pages and commands for alerts, and the service that runs the packages below it. */
@NullMarked
package org.corelink.feature.alert;

import org.jspecify.annotations.NullMarked;
