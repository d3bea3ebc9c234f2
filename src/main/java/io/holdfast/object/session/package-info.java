/**
 * What an object remembers of the sessions that call it, so that a repeated call does not run again. Start at {@code
 * ObjectSessions}. {@code SessionLedger} is what it asks of its host.
 *
 * <p><b>Repeats.</b> An object keeps the answer of each call that made facts, until the client's watermark has passed
 * the call. A repeat gets that answer, or joins the original call if that is still waiting. A repeated read runs again.
 * Calls that create or drop objects are remembered by the session. In a cluster, the original may arrive after its
 * repeat. So a call that may be a repeat stores its answer even if it changes nothing ({@code Call.mayHaveCopies}).
 *
 * <p><b>A removed item can go back until its answer is confirmed.</b> The object keeps the facts that restore the item
 * ({@code SharedObject.removal}), also in snapshots. It takes the item back if the session ends before the
 * confirmation. After a batch, each object does this for the items that the batch has not passed on to a later call.
 *
 * <p><b>A call lists the open calls below its acknowledgement watermark.</b> Otherwise one parked {@code get} would
 * hold the watermark back, until the client reached an object's limit of 10,000 stored answers. Evicting answers could
 * run a call twice, and separate request ids for waiting calls would only move the problem. A session for each waiting
 * call would cost a handshake, and locks belong to sessions. Clients advance the watermark while they have at most 256
 * open calls. An object accepts a new watermark and list only with a higher request id, so an old duplicate cannot
 * reopen a call.
 */
package io.holdfast.object.session;
