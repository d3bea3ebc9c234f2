/**
 * The types {@code queue} and {@code joinable_queue}: order, leases, delays, dead letters and pages.
 *
 * <p><b>A queue</b> seals its items into immutable pages between turns ({@code PagedOrder}, {@code Pager}). Delayed
 * items and errors go to a {@code FactSpill}.
 *
 * <p>Pages are plain files, each deleted with its last item. With pointers into the log instead, one old item would
 * keep the log from being truncated.
 *
 * <p><b>Dead letters stay in their queue</b>, so one record moves an item atomically. Another queue could be missing,
 * full or on another host, and delivery to it would be at-least-once.
 */
package io.holdfast.types.queue;
