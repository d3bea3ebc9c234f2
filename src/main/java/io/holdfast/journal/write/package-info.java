/**
 * The way of a record into a log, and the log of a cluster as its core sees it. Knows neither files nor Ratis.
 *
 * <p><b>Long records are split across entries</b>, because Ratis needs a write buffer as large as the largest entry.
 * They cannot simply be refused: a mass expiry has no caller. No other record or snapshot starts between the parts.
 *
 * <p><b>A large writer waits before its turn.</b> {@code TurnQueue} holds an object's calls while it exceeds its
 * {@code LogShare}, until {@code LargeWriters} has room for it, the disk is full or the log fails.
 */
package io.holdfast.journal.write;
