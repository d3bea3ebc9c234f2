/**
 * The Java client: typed proxies whose methods return Futures, the same whether the object is in this JVM, on another
 * node of the cluster, or behind a bridge. Nothing here is about any one type.
 *
 * <p>No argument and no result is null, unless its Javadoc says so. The exception is the data in objects: an item, key
 * or value may be null, which is Python's {@code None}. A {@code Future<Void>} completes with null.
 */
package io.holdfast.client;

/*
 * For those who change this package. These notes stay out of the published Javadoc.
 *
 * A fact ends a hold of a lock that is overdue. The client measures the time too, from when it sent the last call that
 * the host answered (SessionLife, HoldWatch). So a holder learns in time that it has lost the lock, even if the network
 * is silent.
 */
