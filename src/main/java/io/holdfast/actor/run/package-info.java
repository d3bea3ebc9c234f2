/**
 * The leader's table of actors: loading, operations, commits, reminders and searches.
 *
 * <p>The source of {@code ActorObject} begins with a diagram of its phases. One method changes the phase, and asserts
 * that the change is allowed.
 *
 * <ul>
 *   <li><b>An operation that has waited goes before new work.</b> After a read of entries, a question or a worker's
 *       answer, it continues through {@code Loop.resume}. At the end of the loop's queue, an actor with many senders
 *       would take one step for each step of all of them. {@code Resumptions} limits this to four fifths of a busy
 *       loop's time.
 *   <li><b>Reminders.</b> Each shard has one timer. A reminder needs no request id, because the record of its operation
 *       also ends the reminder. Start at {@code ActorShard} and {@code ReminderSlots}.
 *   <li><b>A paused reminder</b> waits like one whose class is missing. The shard does not call it, and
 *       {@code ActorObject} skips a call that was queued, and commits nothing of one that was running.
 *   <li><b>Operations that hang.</b> An abort or a time limit fails the turn. If the operation's code keeps running,
 *       whatever it asks of the actor is refused. Start at {@code RunningOperation}, {@code StallWatch} and
 *       {@code Instances}.
 *   <li><b>Idempotency keys.</b> The answer is a fact of the operation's turn. Answers are stored among the entries, in
 *       generations that expire as a whole. An actor that has nothing but answers is stored, but hidden. A Bloom filter
 *       saves the lookup for new keys. An erasure moves the keys of a hidden actor to a tombstone, which lacks its
 *       name. Start at {@code KeyedCall}, {@code ErasedKeys}, {@code KeptAnswers}, {@code CallFingerprint} and
 *       {@code KeyFilter}.
 *   <li><b>Removal.</b> {@code delete()} is a fact. The empty actor stays as long as a call that it remembers can still
 *       be repeated. Start at {@code ActorShard}.
 * </ul>
 */
package io.holdfast.actor.run;
