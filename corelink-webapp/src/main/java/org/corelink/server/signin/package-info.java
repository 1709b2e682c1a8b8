@NullMarked
package org.corelink.server.signin;

import org.jspecify.annotations.NullMarked;
