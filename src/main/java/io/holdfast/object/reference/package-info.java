/**
 * The children and listeners of a plain object. Start at {@code InstanceReferences}, which lives as long as one
 * instance of the user's class. Nothing here is stored, except for the listeners that the instance has in its state.
 *
 * <p><b>A child is a part of its parent.</b> The router turns its calls into calls of the parent, so it has the
 * parent's turn, threads, permissions and stored answers.
 *
 * <p><b>Events wait at the object.</b> The class gets a {@code RemoteListener}, which puts each event into a bounded
 * {@code Mailbox} and returns. A client polls its own mailbox; a queue or another object gets calls. Polls are answered
 * beside the turns, and write nothing. An event that several listeners of a client get in a row is one
 * {@code PendingEvent}.
 *
 * <p><b>A listener lives until its client ends or removes it.</b> Any method may remove one, so at the limit a garbage
 * collection finds those that the class has dropped.
 *
 * <p><b>An ended listener is removed in a turn.</b> {@code EndedListeners} calls the methods that the deployment has
 * named. The host never edits a user's collection.
 *
 * <p><b>The listeners of a key outlive its instances.</b> {@code KeyListeners} keeps one {@code InstanceReferences}
 * while the key is loaded. A listener that the stored state lacks ends with its instance, after its last events.
 *
 * <p>The user's code calls listeners on any thread. The monitor of {@code ListenerTable} guards all mailboxes, and
 * neither a conversion nor an answer runs under it.
 *
 * <p>In place of the mailboxes, a queue for each listener would end with its node, need a permission, and cost a call
 * for each event. An event for several listeners is converted once only if it has just texts and primitives, because
 * the sender may change other arguments in between.
 */
package io.holdfast.object.reference;
