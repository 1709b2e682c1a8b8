/** The running parts of the console, which pages, the API, the manager and the features share. */
@NullMarked
package org.corelink.ui.context;

import org.jspecify.annotations.NullMarked;
