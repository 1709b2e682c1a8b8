/** The backing beans of the pages, and the values they show. Only this package uses {@code FacesContext}. */
@NullMarked
package org.corelink.ui.page;

import org.jspecify.annotations.NullMarked;
