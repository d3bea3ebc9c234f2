/** The log of a cluster, which Ratis replicates, and the connections between its voters. */
package io.holdfast.journal.raft;
