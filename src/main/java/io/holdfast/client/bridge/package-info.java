/**
 * The parts of a connection to a bridge: sockets, frames, the host's welcome, receipts, the pauses between attempts,
 * and the search for a better host. {@code BridgePath} and {@code BridgeLink} put them together, on the path's context.
 */
package io.holdfast.client.bridge;
