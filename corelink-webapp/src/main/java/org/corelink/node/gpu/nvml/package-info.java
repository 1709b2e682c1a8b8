/** GPUs from the driver's library NVML, called through the foreign-function API. */
@NullMarked
package org.corelink.node.gpu.nvml;

import org.jspecify.annotations.NullMarked;
