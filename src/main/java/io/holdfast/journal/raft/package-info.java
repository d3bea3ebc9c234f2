/**
 * The log of a cluster, which Ratis replicates, and the connections between its voters.
 *
 * <p>Each voter has a TLS connection to every other voter, and a second one for {@code Heartbeats}.
 *
 * <p>The leader answers <b>reads</b> without asking the other voters, as long as its lease lasts. The lease is safe
 * because a voter that has heard from a leader votes for nobody else for half a second ({@code VoteGuard}). The
 * exception is a leader that has given up its lease in order to hand over. If the leader's connections close,
 * {@code Candidacy} begins an election as soon as that half second is over.
 */
package io.holdfast.journal.raft;
