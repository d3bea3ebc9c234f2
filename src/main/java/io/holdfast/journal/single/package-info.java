/**
 * The log of a host that is alone. It has Ratis's format, but Holdfast reads and writes it.
 *
 * <p>Ratis indexes each entry in the heap, which limits the log's length, and wakes two more threads at each write. In
 * an experiment, our writer was 1.6 times as fast with one call in flight, and 1.2 times with 256. After a restart, the
 * host syncs the log before it answers, because the last entry may have been written without an fsync.
 *
 * <p><b>A dedicated thread waits for the disk</b>, so that event loops keep running. With few processors, that costs
 * throughput. A minimal C server with 64 clients answered 102,000 calls a second this way, and 146,000 with a single
 * thread that blocks for each fsync, as in Redis. These were no faster: delaying entries to collect more records, two
 * entries in flight, io_uring, and {@code O_DIRECT} or {@code O_DSYNC} instead of {@code fdatasync}.
 */
package io.holdfast.journal.single;
