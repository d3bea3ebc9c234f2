package io.holdfast.bench.nodes;

/** What the two processes of a {@link NodePair} use. */
enum Side {
  /** Holdfast on a clustered Vert.x. */
  HOLDFAST,
  /** A voter, and a node without a host on the same clustered Vert.x. */
  GUEST,
  /** The same, but the second node has an in-memory host with the voter's secret. */
  LINKED,
  /** A clustered Vert.x alone. */
  VERTX,
  /** An embedded host with its bridge, and the Java client. */
  BRIDGE,
  /** The same, with the client on the event loop of its callers. */
  BRIDGE_ON_LOOP,
  RMI
}
