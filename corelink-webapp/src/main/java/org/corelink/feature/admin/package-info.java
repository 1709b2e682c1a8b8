/** The manager: its pages, and the commands that administer a console. */
@NullMarked
package org.corelink.feature.admin;

import org.jspecify.annotations.NullMarked;
