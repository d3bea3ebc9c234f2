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
 * Beside the API, this package has the handlers of proxies, the sources of streams, and the paths to a host: LocalPath,
 * and BridgePath with its BridgeLink and PendingCalls. The rest is in the packages listener, call and future, each of
 * which uses only later ones, and in bridge, which uses none of them.
 */
