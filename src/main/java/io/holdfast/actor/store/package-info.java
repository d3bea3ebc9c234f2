/**
 * The facts of actors, the data that results from them, and the file of idle actors.
 *
 * <ul>
 *   <li><b>The journal.</b> All actors have the type {@code $actor} and the same facts, so followers and tools need no
 *       user's class. An actor enters the journal with its first fact. Start at {@code ActorFact} and
 *       {@code StoredActor}.
 *   <li><b>Idle actors</b> go to the partition's {@code ActorFile} ({@code ActorSpill}). Each follower fills a file of
 *       its own ({@code ReplayedActors}), so a new leader can use its file at once. Small changes of entries first wait
 *       for more of the same actor ({@code GatheredChanges}), in heap that nothing else needs ({@code SpareHeap}).
 *   <li><b>A checkpoint shares that file.</b> Start at {@code ActorCheckpoint}. Other builds read it, so a change of
 *       what the file stores needs a new {@code CheckpointIndex.FORMAT}.
 *   <li><b>A large outbox stores the arguments of its messages among the actor's entries</b>, and {@code ActorData} has
 *       only stubs. Read the arguments with {@code MessageBodies}.
 *   <li><b>No event loop touches the actors' file.</b> Only the threads of {@code ActorDisk}, of searches and of
 *       replays do. Their futures complete outside the actor's loop, so the caller has to return to that loop. The
 *       remaining locks guard the data that those threads and operators' commands read.
 *   <li><b>Traces.</b> A trace is a fact of its own, so an actor without traces stores nothing for them. Start at
 *       {@code ActorTraces}.
 * </ul>
 *
 * <p><b>The file is H2's MVStore</b>, a small B-tree in pure Java, which finds actors by name and by reminder time
 * without an index in the heap. RocksDB and LMDB need native libraries, and memory that {@code -Xmx} does not limit.
 * RocksDB would be the choice if large dicts had to go to disk. Snapshots would copy damage to its pages, so
 * {@code BlockSums} checks each block when it is read and in the background, not all at startup. A checkpoint pins a
 * version of the file, because copying it would get slower as the data grows.
 */
package io.holdfast.actor.store;
