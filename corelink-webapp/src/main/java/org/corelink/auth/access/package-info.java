@NullMarked
package org.corelink.auth.access;

import org.jspecify.annotations.NullMarked;
