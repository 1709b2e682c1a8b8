/** Administration: commands for text, pages and the status report, in the style of the Tomcat manager. */
@NullMarked
package org.corelink.ui.manager;

import org.jspecify.annotations.NullMarked;
