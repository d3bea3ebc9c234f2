/**
 * Runs a plain class as actors, for {@code SharedVerticle.perKey}. The host's side is that of all actors; the fields
 * are stored and restored by the code that durable objects use. Start at {@code PerKeyCode}.
 *
 * <ul>
 *   <li><b>A failed call needs no undo.</b> Its instance is closed, and the next call restores a new one.
 *   <li><b>An instance may end after any call</b>, so it can have no children or timers. {@code PerKeyRules}
 *       refuses those that the class shows, and {@code OwnHandlers} those that a call leaves behind.
 *   <li><b>Listeners belong to the loaded key</b>, and keep it in the heap. {@code KeyListeners} gives each new
 *       instance those that the stored state names.
 *   <li><b>Only calls change it.</b> {@code LateCallbacks} refuses the callbacks that the class shows. Any other change
 *       ends its instance, is never stored, and fails the next call.
 *   <li>Actors have no version 0, so the stored version is one more than that of a durable object: 1 for fields.
 * </ul>
 */
package io.holdfast.actor.plain;
