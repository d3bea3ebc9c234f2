/**
 * The sessions of clients: what the log says of them, and which connections use them.
 *
 * <p>The leader of partition 0 decides which sessions live ({@code Leases}). Each node tells that leader when its
 * clients connect, disconnect or close their sessions ({@code Connections}). Each partition has a {@code Ledger} of the
 * sessions that its objects know, and each node has one more ledger for its objects in memory. {@code SessionRegistry}
 * holds the sessions that the log records, also at followers. A single host runs the same code, and sends these
 * messages to itself.
 *
 * <p>A session with a lease is durable before its client learns its id. A session without a lease enters the log with
 * its first change. The registry remembers the latest 10,000 sessions that have ended, so that a host that was cut off
 * cannot bring one of them back.
 *
 * <h2>The end of a session</h2>
 *
 * <p>A crash between any two of these steps only delays the end, because the next leader asks again.
 *
 * <ol>
 *   <li>{@code Connections} tells {@code Leases} that the client has closed its session, or has lost its connection. If
 *       the connection was lost, {@code Leases} first waits for the lease to run out.
 *   <li>The ledger of partition 0 stores the end. From now on, calls are refused, but nothing is released yet. The
 *       reason is that this leader may have been paused, and the session may have continued at the next leader.
 *   <li>When the end is durable, the {@code Session} tells its objects, which release what it held.
 *   <li>The other ledgers hear of the end through {@code Ledgers}, and take steps 2 and 3 for themselves.
 *   <li>An unconfirmed item waits until all partitions have stored the end and reported the session's last watermark.
 *       The item goes back unless one of these watermarks confirms it.
 * </ol>
 *
 * <h2>A session through a failover</h2>
 *
 * <ol>
 *   <li>The next leader makes a new ledger from its registry. When it has restored the objects, it starts the timers
 *       of all leases. A session without a lease gets 10 s.
 *   <li>Each node names the sessions that its clients use, which stops the timers of their leases.
 *   <li>If a client's own host is silent or reaches no leader, the client's {@code Lookout} asks the other hosts, and
 *       may resume the session at one of them. Attempts that the client has given up can still arrive, in any order.
 *       The last attempt to reach the leader wins, and the other connections end. The leader knows only which node has
 *       a connection, so a node sends its messages about one session one at a time.
 * </ol>
 *
 * <p>A client in the JVM of a host has no connection whose silence would tell it that its host is cut off. So its node
 * asks the leader about its session every second, and the client's {@code SessionLife} counts from the latest answer.
 *
 * <p><b>One session covers all partitions</b>, so that a client cannot lose some locks and keep others. Other
 * partitions admit its calls without asking first, and so keep working while partition 0 has no quorum. They ask
 * whether it has ended instead of waiting to be told, so a lost message costs only time. The call that confirms an item
 * may go to any partition. Forwarding each confirmation would cost that call a write, and tie it to another quorum.
 */
package io.holdfast.host.session;
