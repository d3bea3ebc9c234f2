/**
 * The delivery of messages, requests and tasks. {@code Outboxes} has the rules that all three share.
 *
 * <ul>
 *   <li><b>Messages.</b> A message is a call whose request id is in the sender's fact, so its target recognises a
 *       repeat. A message runs only when the previous message has changed the target, or when the sender has stored the
 *       outcome of the previous message. A durable object refuses a message from an earlier leader. Start at
 *       {@code MessageRelay}.
 *   <li><b>Requests and tasks.</b> The log stores a request or task as a message with one additional fact. The record
 *       that ends it also sends its outcome to the actor. Start at {@code Outcomes} and {@code TaskRelay}.
 *   <li><b>Failed messages.</b> If the sender does not handle a refusal, the refusal is stored as a fact of the sender.
 *       It holds up no other message. Start at {@code Settlement} and {@code ActorRepair}.
 *   <li><b>Outboxes go to disk with their actors.</b> The relays, which deliver messages and tasks, hold only a window
 *       of messages for each destination. For every other message, the {@code Backlog} has a compact row in the heap,
 *       so counts and watermarks need no disk. A {@code BacklogFetch} reads the message when its {@code BacklogLine}
 *       has room. Followers keep the same rows ({@code BacklogIndex}).
 *   <li><b>Rates.</b> A task with a rate waits in the {@code RateLanes} for a slot, and passes a {@code RateCheck} just
 *       before it begins. The package {@code actor.rate} says why it takes both.
 *   <li><b>An attempt of a task</b> begins and ends on the loop of its actor. If the task's method returns no
 *       {@code Future}, it runs on a thread of its own, which may outlive the attempt.
 *   <li><b>The loops of one {@code ActorTable} share its {@code Outboxes}.</b> The lock of {@code Outboxes} guards
 *       {@code MessageRelay} and {@code TaskRelay}. It is never held while a target or a user's code is called.
 * </ul>
 *
 * <h2>The way of a task</h2>
 *
 * <ol>
 *   <li>{@code Actor.task} records the call, and adds it to the operation's {@code Effects}. {@code then} and
 *       {@code orElse} add the names and arguments of the continuations, as for a request.
 *   <li>{@code Commit} stores the task as a message with an {@code OutcomeExpected}. {@code Outboxes} numbers it, and
 *       releases it when the turn is durable.
 *   <li>{@code TaskRelay} takes the task through its phases. It offers each attempt to the {@code TaskCode}, which
 *       limits how many attempts run at once. Both classes serve the actors round-robin ({@code Rota}). An attempt's
 *       {@code Reports} are calls of its actor, and are not stored.
 *   <li>{@code TaskClass} runs the method, and ends the attempt with a {@code Completion}. For a function in workers,
 *       {@code WorkerTasks} does this.
 *   <li>{@code Outboxes.store} takes the outcome to the sender's loop, where {@code Settlement.store} commits it in a
 *       turn. That turn either counts a failed attempt or ends the task. If it ends the task, the same record sends the
 *       actor a message that calls the continuation.
 * </ol>
 *
 * <p>The source of {@code TaskRelay} begins with a diagram of its phases. One method changes the phase, and asserts
 * that the change is allowed.
 *
 * <p>Messages between partitions go one at a time. Only within a partition can a message see whether its predecessor
 * has changed the target.
 */
package io.holdfast.actor.outbox;
