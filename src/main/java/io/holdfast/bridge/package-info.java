/**
 * The TCP entrance for everything that speaks the frames of the Vert.x TCP event-bus bridge. {@link
 * io.holdfast.bridge.Bridge} is the way in; {@code docs/bridge-protocol.md} is the contract. {@link
 * io.holdfast.bridge.VertxBridge} starts the bridge of Vert.x itself instead.
 */
package io.holdfast.bridge;
