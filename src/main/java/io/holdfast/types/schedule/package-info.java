/** The type {@code schedule}: its jobs, their times, and what runs them. */
package io.holdfast.types.schedule;
