package io.holdfast.python;

import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import java.util.List;

/**
 * What the proxies with one ident refer to: an object of the host, or something that only this entrance has, such as an
 * iterator. Its {@link Adapter} runs the methods that clients call. It counts the clients' references, because an
 * object that was made for them ends with the last one. Thread-safe.
 */
final class Referent {
  /** In place of a time: something may refer to it. */
  private static final long REFERRED = Long.MAX_VALUE;

  /** A client that creates an object is given one reference, and takes another for its proxy. */
  private static final int CREATION = 2;

  private final String ident;
  private final String typeid;
  private final Adapter adapter;
  private final RefValue object;
  private final Object own;
  private final List<String> holds;
  private final boolean counted;

  // guarded by this
  private int references;
  private int taken; // how many references there have ever been
  private int callers; // open connections that have called it
  private boolean inChild; // a child process has called it
  private boolean escaped; // its proxy was part of a value, so an object may hold it
  private long forgottenSinceMs = REFERRED;
  private boolean gone;

  /** How a client last spelled the server's address; null for what the connection sees. */
  volatile Value address;

  private Referent(String ident, String typeid, Adapter adapter, RefValue object, Object own, List<String> holds,
      boolean counted) {
    this.ident = ident;
    this.typeid = typeid;
    this.adapter = adapter;
    this.object = object;
    this.own = own;
    this.holds = holds;
    this.counted = counted;
  }

  /**
   * An object of the host, by its own name.
   *
   * @param counted whether it ends with its references: it was made for a Python client, and for nobody else
   */
  static Referent object(String typeid, Adapter adapter, RefValue object, boolean counted) {
    return new Referent(object.name(), typeid, adapter, object, null, List.of(), counted);
  }

  /**
   * Something of this entrance alone.
   *
   * @param object what operations on it go to; null when it has none
   * @param own what the adapter keeps
   * @param holds idents that it refers to
   */
  static Referent own(String ident, String typeid, Adapter adapter, RefValue object, Object own, List<String> holds) {
    return new Referent(ident, typeid, adapter, object, own, holds, true);
  }

  String ident() {
    return ident;
  }

  String typeid() {
    return typeid;
  }

  Adapter adapter() {
    return adapter;
  }

  /** The name of the class that clients have for its proxies. */
  String proxyName() {
    return adapter.proxy().equals(Adapter.AUTO_PROXY) ? "AutoProxy[" + typeid + "]" : adapter.proxy();
  }

  /** The object of the host that it is, or works on; null when there is none. */
  RefValue object() {
    return object;
  }

  /** What only this entrance has of it; null for an object of the host. */
  Object own() {
    return own;
  }

  List<String> holds() {
    return holds;
  }

  boolean isOwn() {
    return own != null;
  }

  /** Whether it is an actor. Nothing is counted for those, because they are found again by their names. */
  boolean isActor() {
    return !isOwn() && ActorTypes.isActor(object);
  }

  /** Whether the other is a later object with the same name, which a client did not make. */
  boolean isFormerOf(Referent other) {
    return !counted && !other.counted && !object.equals(other.object);
  }

  /** Whether it ends when nothing refers to it any more. */
  boolean isCounted() {
    return counted;
  }

  /** What stands for it in values. */
  RefValue reference() {
    return isOwn() ? new RefValue(ident, "python", 0) : object;
  }

  // ---------------------------------------------------------------- who needs it

  /** A client has one reference more. @return false when it has been removed */
  synchronized boolean refer() {
    if (gone) {
      return false;
    }
    references++;
    taken++;
    forgottenSinceMs = REFERRED;
    return true;
  }

  /**
   * A client has one reference less.
   *
   * @return whether nothing refers to it since now; false, too, when an object may hold it
   */
  synchronized boolean release(long nowMs) {
    if (references == 0 || --references > 0 || !counted || escaped) {
      return false;
    }
    forgottenSinceMs = nowMs;
    return true;
  }

  /** Its proxy is part of a value that comes from, or goes to, a client. @return false when it has been removed */
  synchronized boolean escape() {
    escaped = true;
    forgottenSinceMs = REFERRED;
    return !gone;
  }

  /**
   * A connection calls it for the first time.
   *
   * @param ofChild whether its client is a child process, which takes no reference for a proxy that it was started with
   */
  synchronized void enter(boolean ofChild) {
    callers++;
    inChild |= ofChild;
  }

  /** A connection that has called it is closed. */
  synchronized void leave() {
    callers--;
  }

  synchronized int references() {
    return references;
  }

  /** Whether only the client that created it, by the typeid that Python has for its type, ever had a proxy of it. */
  synchronized boolean isCreatorsAlone() {
    return counted && taken == CREATION && !inChild && !escaped && typeid.equals(adapter.typeid());
  }

  /** Whether an open connection has called it. */
  synchronized boolean isInUse() {
    return callers > 0;
  }

  synchronized boolean isGone() {
    return gone;
  }

  /** Whether no client refers to it, but an object may hold it. */
  synchronized boolean isHeldAtMost() {
    return counted && references == 0 && escaped;
  }

  /** Marks it as removed if nothing has referred to it since that time. @return whether this call did */
  synchronized boolean removeForgotten(long sinceMs) {
    return references == 0 && forgottenSinceMs <= sinceMs && remove();
  }

  /** An object holds it, or none does, as far as a look at all of them can tell. */
  synchronized void seen(boolean held, long nowMs) {
    if (held || references > 0) {
      forgottenSinceMs = REFERRED;
    } else if (forgottenSinceMs == REFERRED) {
      forgottenSinceMs = nowMs;
    }
  }

  private boolean remove() {
    boolean removed = !gone;
    gone = true;
    return removed;
  }
}
