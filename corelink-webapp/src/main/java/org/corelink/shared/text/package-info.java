/** Parses the times, durations, numbers and addresses that users type, and quotes text for shells and CSV. */
@NullMarked
package org.corelink.shared.text;

import org.jspecify.annotations.NullMarked;
