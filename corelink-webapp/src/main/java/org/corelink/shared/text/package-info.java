@NullMarked
package org.corelink.shared.text;

import org.jspecify.annotations.NullMarked;
