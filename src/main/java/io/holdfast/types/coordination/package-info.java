/** The types that count or signal, and that nobody holds: barrier, counter, event, latch and limiter. */
package io.holdfast.types.coordination;
