/** The types that a session holds: locks, conditions and semaphores. */
package io.holdfast.types.lock;
