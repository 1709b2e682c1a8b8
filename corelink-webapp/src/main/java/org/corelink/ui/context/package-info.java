/** The server's running parts, which pages, the API and features look up by type. */
@NullMarked
package org.corelink.ui.context;

import org.jspecify.annotations.NullMarked;
