/** The fallback source: runs nvidia-smi and parses its tables. */
@NullMarked
package org.corelink.node.gpu.smi;

import org.jspecify.annotations.NullMarked;
