/** {@code corelink setup}: installs, starts, encrypts and checks a cluster over the admin's own SSH. */
@NullMarked
package org.corelink.host.setup;

import org.jspecify.annotations.NullMarked;
