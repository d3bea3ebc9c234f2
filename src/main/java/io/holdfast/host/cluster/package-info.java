/** The core of a cluster: one thread, one role, and no I/O of its own. docs/architecture.md explains it. */
package io.holdfast.host.cluster;
