/**
 * Searches and totals. {@code MergedSearch} asks the partitions for slices, and {@code IndexWalk} finds the
 * candidates of one partition.
 *
 * <p><b>Indexes.</b> An index only names candidates, whose states decide. Its rows in the heap override those of the
 * file. A search first brings them up to date, and answers when they are durable. Start at {@code TableIndexes} and
 * {@code IndexRows}.
 */
package io.holdfast.actor.search;
