/**
 * The log of a cluster, which Ratis replicates, and the connections between its voters.
 *
 * <p>Each voter has a TLS connection to every other voter, and a second one for {@code Heartbeats}.
 *
 * <p>The leader answers <b>reads</b> without asking the other voters, as long as its lease lasts. The lease is safe
 * because a voter that has heard from a leader votes for nobody else for half a second ({@code VoteGuard}). The
 * exception is a leader that has given up its lease in order to hand over. If the leader's connections close,
 * {@code Candidacy} begins an election as soon as that half second is over.
 *
 * <p><b>Why the lease is our own.</b> With Ratis's linearizable reads, a replaced leader returned stale values in 3 of
 * 3 runs without Ratis's lease, and in 2 of 4 with it. Instead, each committed entry lets the leader answer reads for
 * 0.4 s from when the entry was sent. After that, one empty entry confirms all waiting reads. In an experiment, the
 * leader reached 81% of a single host's read rate; an entry for each read would cut that to a fiftieth.
 *
 * <p><b>Elections start after 500 to 700 ms of silence.</b> Timeouts of 700 to 900 ms made a failover 0.4 s longer. The
 * shorter timeouts caused no needless election in 45 s while 32 other JVMs started, and one when five hosts started at
 * once. With one entry in flight, a leader that is cut off notices after 0.75 s.
 *
 * <p><b>Ratis keeps its threads.</b> They cause about 25 of the wake-ups of a single write. Patching eight of those
 * away needs reflection in the consensus code, and gained 9%.
 *
 * <p><b>Each copy of a partition is a whole journal with its own Ratis server</b>, on the host's shared port, so
 * recovery, repair and tools work as for one log. Each copy also has its own voter id: a deleted copy forgets its
 * votes, so a successor with the same id could help a stale voter win an election.
 */
package io.holdfast.journal.raft;
