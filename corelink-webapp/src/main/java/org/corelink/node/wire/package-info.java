/**
 * The state of a node as a gossip payload: JSON in the open format, CBOR in the sealed one. Both are written and read
 * by the same table of fields, which {@code PAYLOAD.md} specifies.
 *
 * <p>CBOR takes half the space, and Jackson reads it by the same interface as JSON.
 */
@NullMarked
package org.corelink.node.wire;

import org.jspecify.annotations.NullMarked;
