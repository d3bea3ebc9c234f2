package io.holdfast.journal;

import org.jetbrains.annotations.ApiStatus;

/**
 * What a durable journal has to do.
 *
 * @param writes how many entries it has stored since this host began to write
 * @param writeNanos how long that took in all; in a cluster until the majority had them
 * @param waitingBytes records that wait to be written
 * @param freeBytes the free space of its disk
 */
@ApiStatus.Internal
public record JournalLoad(long writes, long writeNanos, long waitingBytes, long freeBytes) {
}
