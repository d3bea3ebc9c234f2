/**
 * The life of a call in the client, whichever path it takes. {@code CallMaker} turns a {@code CallRequest} into
 * numbered {@code ClientCall}s.
 *
 * <h2>Where a call waits</h2>
 *
 * <ol>
 *   <li>In {@code HeldCalls}, for the proxies and listeners among its arguments.
 *   <li>In its {@code Reference}, until its object is found.
 *   <li>In {@code GivenUpCalls}, if its holder releases something after it has given up an acquisition.
 *   <li>In {@code WaitingCalls}, for a place at the host. In the JVM of a cluster's host, it leaves through the
 *       {@code LocalOutlet}, and gets its number only then. Behind a bridge, it waits with its number, and leaves
 *       through {@code PendingCalls}, which repeats it. A single host in this JVM gets the call at once.
 * </ol>
 *
 * <h2>What a call takes</h2>
 *
 * <p>A {@code TakingCall} takes an item or a lock only while the program waits for it.
 *
 * <p>A fact ends a hold of a lock that is overdue. The client measures the time too, from when it sent the last call
 * that the host answered ({@code SessionLife}, {@code HoldWatch}). So a holder learns in time that it has lost the
 * lock, even if the network is silent.
 */
package io.holdfast.client.call;
