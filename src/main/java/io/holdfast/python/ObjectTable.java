package io.holdfast.python;

import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.model.Names;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Finds what a proxy refers to by the proxy's ident. {@link Upkeep} removes the referents that nobody needs any more.
 * Thread-safe.
 */
final class ObjectTable {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int MOST_SHOWN = 1_000;
  private static final int SHOWN = 75;
  private static final int LONGEST_SHOWN = 200;

  private static final char PROXY = '*'; // only the name of a child has one, before an id that is much longer

  private final AtomicLong proxies = new AtomicLong();
  private final String prefix;
  private final PythonCalls objects;
  private final LongSupplier nowMs;
  private final Map<String, Referent> all = new ConcurrentHashMap<>();
  private final Queue<ReleasedObject> released = new ConcurrentLinkedQueue<>();

  /** @param nodeId of this host */
  ObjectTable(String nodeId, PythonCalls objects, LongSupplier nowMs) {
    prefix = "~" + nodeId + ".";
    this.objects = objects;
    this.nowMs = nowMs;
  }

  /** For something of this entrance alone; nobody can guess it. */
  String newIdent() {
    return prefix + new BigInteger(130, RANDOM).toString(32);
  }

  /** For something that has an id of its own, unique in this host. */
  String identOf(String id) {
    return prefix + id;
  }

  /** Whether it was made here: its end is noticed here, too. */
  boolean isOfThisHost(Referent referent) {
    return referent.ident().startsWith(prefix);
  }

  /** The objects of other hosts that clients of this one refer to. */
  Set<String> neededElsewhere() {
    return all.values().stream().filter(referent -> !isOfThisHost(referent)
        && (referent.references() > 0 || referent.isInUse())).map(Referent::ident).collect(Collectors.toSet());
  }

  /** Null when there is none. @param ident with or without the number of a proxy */
  Referent find(String ident) {
    return all.get(withoutNumber(ident));
  }

  /**
   * The ident for a new proxy of a lock that clients share. Python counts proxies with equal idents as one: it closes
   * the connection when one of them is deleted and it knows no other ident, and the host would release the lock.
   */
  String numbered(Referent referent) {
    return referent.ident() + PROXY + proxies.incrementAndGet();
  }

  /** The ident itself. */
  static String withoutNumber(String ident) {
    int end = ident.lastIndexOf(PROXY);
    return end < 0 || ReferenceNames.childIn(ident) != null ? ident : ident.substring(0, end);
  }

  Collection<Referent> all() {
    return all.values();
  }

  /** The KeyError for an ident that means nothing any more. */
  static Raised unknown(String ident) {
    String shown = "'" + (ident.length() <= LONGEST_SHOWN ? ident : ident.substring(0, LONGEST_SHOWN) + "...") + "'";
    return Raised.builtin("KeyError", Names.isAnonymous(ident)
        ? "the object " + shown + " no longer exists. Objects made by m.dict(), m.Queue() and the like end with their "
            + "last proxy, and when the host restarts. Make a new one, or declare an object that lasts: "
            + "--declare NAME=TYPE"
        : "no object is called " + shown + ". Start the host with --declare NAME=TYPE, or create the object first");
  }

  /** Adds what has been made, or found by name, with one reference more. @return what is there under its ident now */
  Referent created(Referent made) {
    Referent referent = known(made);
    increase(referent);
    return referent;
  }

  /** Adds what is referred to by a value. @return what is there under its ident now */
  Referent known(Referent referent) {
    Referent there = all.putIfAbsent(referent.ident(), referent);
    if (there != null && there.isFormerOf(referent)) {
      all.replace(referent.ident(), there, referent);
      there = all.get(referent.ident());
    }
    return there == null ? referent : there;
  }

  /** A client has one reference more. */
  void increase(Referent referent) {
    if (!referent.isActor() && !referent.refer()) {
      throw unknown(referent.ident());
    }
  }

  /** A client has one reference less. Another may be about to take one: the proxy may be on its way to a process. */
  void decrease(Referent referent) {
    long now = nowMs.getAsLong();
    if (referent.release(now)) {
      released.add(new ReleasedObject(referent, now));
    }
  }

  /** An object without references, since that time. */
  record ReleasedObject(Referent referent, long sinceMs) {
  }

  /** In the order of their times. Some may have references again. */
  Queue<ReleasedObject> released() {
    return released;
  }

  /** Drops what has been marked as removed. */
  Future<Value> drop(Referent referent) {
    all.remove(referent.ident(), referent);
    return referent.own() instanceof HostedObjects.Hosted hosted ? HostedObjects.forget(objects, hosted)
        : referent.isOwn() ? Future.succeededFuture()
        : objects.call(Caller.anonymous(), referent.ident(), CommonNames.REMOVAL, Arguments.none());
  }

  // ---------------------------------------------------------------- what clients ask about it

  /** How many have references that clients count. */
  int counted() {
    int count = 0;
    for (Referent referent : all.values()) {
      if (referent.references() > 0) {
        count++;
      }
    }
    return count;
  }

  /** One line for each, and what it shows as, sorted by ident. */
  Future<Value> debugInfo() {
    List<Referent> counted = all.values().stream().filter(referent -> referent.references() > 0)
        .sorted(Comparator.comparing(Referent::ident)).limit(MOST_SHOWN).toList();
    List<Future<String>> lines = new ArrayList<>();
    for (Referent referent : counted) {
      lines.add(shown(referent).map(text -> "  " + referent.ident() + ":       refcount=" + referent.references()
          + "\n    " + (text.length() <= SHOWN ? text : text.substring(0, SHOWN))));
    }
    return (lines.isEmpty() ? Future.<Object>succeededFuture() : Future.join(lines).<Object>mapEmpty())
        .map(all -> Value.of(String.join("\n", lines.stream().map(Future::result).toList())));
  }

  private Future<String> shown(Referent referent) {
    String plain = "<" + referent.typeid() + " object at " + PythonText.address(referent.ident()) + ">";
    if (referent.isOwn()) {
      return Future.succeededFuture(plain);
    }
    return objects.call(Caller.anonymous(), referent.ident(), "repr", Arguments.none())
        .map(text -> text instanceof StringValue string
            ? PythonText.withProxies(string.value(), this) : plain).otherwise(plain);
  }
}
