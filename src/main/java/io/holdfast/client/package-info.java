/**
 * The Java client: typed proxies whose methods return Futures, the same whether the object is in this JVM, on another
 * node of the cluster, or behind a bridge. Nothing here is about any one type.
 *
 * <p>No argument and no result is null, unless its Javadoc says so. The exception is the data in objects: an item, key
 * or value may be null, which is Python's {@code None}. A {@code Future<Void>} completes with null.
 */
package io.holdfast.client;
