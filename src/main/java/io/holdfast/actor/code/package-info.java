/**
 * The interfaces between the host and the code of actors. The host sees code as {@code ActorClass}, {@code ActorCode}
 * and {@code TaskCode}, and code sees the host as {@code ActorSite} and {@code TaskRun}.
 *
 * <ul>
 *   <li><b>An operation's {@code Effects} belong to its code</b> until the operation's {@code Future} completes. That
 *       code may continue in another thread, in a user's callback or with a worker's answer. The stored data does not
 *       change meanwhile.
 *   <li><b>Versions.</b> If a class cannot read a state, the actor is {@code Unavailable}. It is never {@code Broken},
 *       because another host's class may be able to read the state. Start at {@code StateModel}.
 *   <li><b>Entries.</b> An actor's state has only the counts of its entries. A worker reads entries through the pool,
 *       so it can reach neither another actor nor a former leader. Start at {@code EntryEffects} and
 *       {@code EntryStore}.
 * </ul>
 */
package io.holdfast.actor.code;
