/** Holdfast's bridge beside Redis: every contestant a process of its own, one driver for all. */
package io.holdfast.bench.peers;
