/**
 * Reads the changes of actors from a log, for a host and for an archive alike.
 *
 * <p><b>History.</b> The node at which a call enters names the call's {@code Author}. {@code Commit} stamps each turn
 * of an operation. A host surveys its log, and then replays only what the history touches; the reading waits between
 * pages. A history begins at the time at which its snapshot was complete, because a snapshot is fuzzy. The command
 * plans a revert. The host applies it as an edit, if the actor or the chosen fields are still as the plan has seen
 * them. Start at {@code TurnStamp}, {@code HistoryScan}, {@code ActorPlan}, {@code ActorRevert} and {@code KeyMarks}.
 *
 * <p><b>Transactions.</b> Their turns share a record, which has no names. So a replay also keeps the names of all
 * objects that may be partners. {@code RevertGroup} decides which actors go back together.
 */
package io.holdfast.actor.history;
