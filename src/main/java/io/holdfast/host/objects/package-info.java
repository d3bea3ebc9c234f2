/**
 * The objects of this host, by name, and how they come from the log and go back to it.
 *
 * <p><b>Moves.</b> Without a log, an object changes its node in the form that it would have in a snapshot.
 * {@code Moves} decides what leaves, a {@code Shipment} freezes and streams it, and {@code Arrivals} receives it. One
 * mechanism serves a stop, an undeployment and the merge after a split. {@code MoveRoutes} is the cluster's part: who
 * may receive, and how calls follow in order.
 *
 * <p><b>The extension.</b> Objects without a verticle, which exist on demand, come from outside the host. Start at
 * {@code Extension}.
 *
 * <p><b>Pauses.</b> What an operator has paused is a record in the log of every partition. Start at
 * {@code PauseRegistry}. {@code ActorShard}, {@code TaskRelay} and {@code ScheduleRunner} obey it.
 */
package io.holdfast.host.objects;
