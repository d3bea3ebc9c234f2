/**
 * What an object remembers of the sessions that call it, so that a repeated call does not run again. Start at {@code
 * ObjectSessions}. {@code SessionLedger} is what it asks of its host.
 *
 * <p><b>Repeats.</b> An object keeps the answer of each call that made facts, until the client's watermark
 * (docs/architecture.md) has passed the call. A repeat gets that answer, or joins the original call if that is still
 * waiting. A repeated read runs again. Calls that create or drop objects are remembered by the session. In a cluster,
 * the original may arrive after its repeat. So a call that may be a repeat stores its answer even if it changes nothing
 * ({@code Call.mayHaveCopies}).
 *
 * <p><b>A removed item can go back until its answer is confirmed.</b> The object keeps the facts that restore the item
 * ({@code SharedObject.removal}), also in snapshots. It takes the item back if the session ends before the
 * confirmation. After a batch, each object does this for the items that the batch has not passed on to a later call.
 */
package io.holdfast.object.session;
