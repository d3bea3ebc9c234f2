/** Calls from one node of a Vert.x cluster to another, with Holdfast and with Vert.x alone. */
package io.holdfast.bench.nodes;
