/**
 * Shared locks, queues and maps behind the interfaces of {@code java.util.concurrent}, for threads that may block.
 * Begin at {@link io.holdfast.client.blocking.BlockingViews}.
 */
package io.holdfast.client.blocking;
