/** The types {@code queue} and {@code joinable_queue}: order, leases, delays, dead letters and pages. */
package io.holdfast.types.queue;
