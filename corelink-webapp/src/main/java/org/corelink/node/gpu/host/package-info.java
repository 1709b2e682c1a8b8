/** The GPUs of this host, of all vendors. */
@NullMarked
package org.corelink.node.gpu.host;

import org.jspecify.annotations.NullMarked;
