/** GPUs of AMD as the kernel's driver amdgpu shows them in {@code /sys}. */
@NullMarked
package org.corelink.node.gpu.amd;

import org.jspecify.annotations.NullMarked;
