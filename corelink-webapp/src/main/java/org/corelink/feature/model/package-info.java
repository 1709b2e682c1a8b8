/** The Models page: which model servers run, whether they are used, and where a model fits. */
@NullMarked
package org.corelink.feature.model;

import org.jspecify.annotations.NullMarked;
