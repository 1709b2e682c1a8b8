/** GPUs as the driver reports them: values, the source port, the parsers, and the processes behind them. */
@NullMarked
package org.corelink.node.gpu;

import org.jspecify.annotations.NullMarked;
