/**
 * Searches and totals. {@code MergedSearch} asks the partitions for slices, and {@code IndexWalk} finds the
 * candidates of one partition.
 *
 * <p><b>Indexes.</b> An index only names candidates, whose states decide. Its rows in the heap override those of the
 * file. A search first brings them up to date, and answers when they are durable. Start at {@code TableIndexes} and
 * {@code IndexRows}.
 *
 * <p><b>The way of a search.</b> {@code ReadService} makes a {@code SearchRequest}, and {@code SearchService} chooses
 * the partitions and the version. In each partition, {@code SliceSearch} chooses an index or a scan. On the search
 * thread, {@code StateScan} reads and filters the candidates' states. A slice visits the actors' event loops only to
 * collect changes that its index lacks, and to read loaded actors.
 */
package io.holdfast.actor.search;
