/**
 * The types that a session holds: locks, conditions and semaphores.
 *
 * <ul>
 *   <li><b>Callers that wait for a condition object</b> are part of its state, because {@code signal} affects them.
 *   <li><b>A fact ends a hold that is overdue.</b> The package {@code client} says how the holder learns of that in
 *       time.
 * </ul>
 */
package io.holdfast.types.lock;
