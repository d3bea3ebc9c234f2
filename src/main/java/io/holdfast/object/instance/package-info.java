/**
 * Shared objects whose state is an instance of a user's plain class. Start at {@code PlainObject}, which runs a method
 * on its {@code MethodThread}. These classes reach their turn only through {@code UserObject}.
 *
 * <ul>
 *   <li>{@code OpaqueInstance} has no state to store. {@code StandIn} is one whose instance is in a worker.
 *   <li>{@code DescribedInstance} stores the {@code InstanceState} after each call: a state form, or the fields. The
 *       {@code KeptState} turns a change into an edit, and an edit into the next state.
 *   <li>{@code StandingInstance} is a singleton or a durable object. Its instances come from a {@code Recipe}.
 * </ul>
 *
 * <p>A {@code ChangeWatch} finds what a standing instance changes without a call. It learns of handlers from {@code
 * ContextActivity}, and of other threads by comparing the state in the {@code IdleRounds}. A {@code WatchedCall} checks
 * what one call finds and leaves. {@code ForeignThreads} and {@code ClosingCode} refuse what the code of a class shows.
 */
package io.holdfast.object.instance;
