/**
 * The types {@code queue} and {@code joinable_queue}: order, leases, delays, dead letters and pages.
 *
 * <p><b>A queue</b> seals its items into immutable pages between turns ({@code PagedOrder}, {@code Pager}). Delayed
 * items and errors go to a {@code FactSpill}.
 */
package io.holdfast.types.queue;
