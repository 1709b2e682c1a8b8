/** The host's accounts: PAM, in a separate process if the server is root, account lookups, and signals to users' processes. */
@NullMarked
package org.corelink.auth.pam;

import org.jspecify.annotations.NullMarked;
