/**
 * When and how a running journal writes snapshots.
 *
 * <ul>
 *   <li><b>A checkpoint</b> is a snapshot of the heap, together with the scratch files that it refers to
 *       ({@code Checkpoints}, {@code CheckpointIndex}). It is only a cache. A single host starts from its checkpoint
 *       without Ratis. A voter lets Ratis apply the log from the latest snapshot, and {@code EntryReplay} skips the
 *       entries that the checkpoint already contains.
 *   <li><b>Nothing is served or copied before its checksum is verified.</b> {@code BlockSums} checks each block that
 *       MVStore reads. {@code Scrubber} reads all files in the background, and {@code DiskFaults} remembers what is
 *       damaged. A damaged journal is repaired by writing a new snapshot. Damaged scratch files are rebuilt from the
 *       journal: by {@code LogRepair} in a cluster, and by {@code ActorFileRepair} on a single host.
 *   <li><b>An erasure uses the same repairs.</b> {@code Erasures} asks each host to erase. There, {@code OwnErasures}
 *       has the leader of each partition store a log entry as a mark. {@code Eraser} then repairs the host's copy until
 *       no file from before the mark is left. To do so, a leader rewrites its scratch files, and a follower replays its
 *       log.
 * </ul>
 */
package io.holdfast.journal.snapshot;
