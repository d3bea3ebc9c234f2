package io.holdfast.python;

import io.holdfast.host.Host;
import io.holdfast.model.Names;
import io.holdfast.model.reference.ReferenceNames;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Removes the objects of Python clients that nobody needs any more.
 *
 * <p>An object without references stays for the time of grace, because a proxy may be on its way to a process that has
 * not counted its reference yet. An object with references is never removed, even if memory is short: the protocol
 * does not tell a killed client from an idle one. Thread-safe.
 */
final class Upkeep {
  private static final long LONGEST_BETWEEN_TRACES_MS = 15_000;
  /** A trace is followed by this many times its length without one: large states take long to look through. */
  private static final int RESTS_AFTER = 20;

  private final Host host;
  private final ObjectTable table;
  private final LongSupplier nowMs;
  private final long graceMs;
  private final long betweenTracesMs;
  private volatile boolean tracing;
  private volatile long nextTraceMs = Long.MIN_VALUE;
  private volatile long restsUntilMs = Long.MIN_VALUE;

  Upkeep(Host host, ObjectTable table, LongSupplier nowMs, long graceMs) {
    this.host = host;
    this.table = table;
    this.nowMs = nowMs;
    this.graceMs = graceMs;
    betweenTracesMs = Math.min(LONGEST_BETWEEN_TRACES_MS, graceMs / 4);
  }

  /** Removes what nothing has referred to for the time of grace. To be called often; most calls cost nothing. */
  Future<Void> sweep() {
    long now = nowMs.getAsLong();
    removeReleased(now - graceMs);
    if (tracing || now < Math.max(nextTraceMs, restsUntilMs)) {
      return Future.succeededFuture();
    }
    forgetWhatIsGone();
    List<Referent> unreferenced = table.all().stream().filter(Referent::isHeldAtMost).toList();
    nextTraceMs = now + betweenTracesMs;
    return unreferenced.isEmpty() ? Future.succeededFuture()
        : trace(references -> removeUnheld(unreferenced, references, now, now - graceMs));
  }

  /** Removes those whose last reference was given back by then. @return one for each, completed when it is dropped */
  private List<Future<?>> removeReleased(long untilMs) {
    List<Future<?>> drops = new ArrayList<>();
    for (ObjectTable.ReleasedObject next = table.released().peek(); next != null && next.sinceMs() <= untilMs;
        next = table.released().peek()) {
      if (table.released().remove(next) && next.referent().removeForgotten(untilMs)) {
        drops.add(table.drop(next.referent()));
      }
    }
    return drops;
  }

  /**
   * Forgets what others have dropped. Also actors, and unused anonymous objects of other clients: those are found again
   * by name.
   */
  private void forgetWhatIsGone() {
    table.all().removeIf(referent -> referent.isActor() || !referent.isOwn() && (referent.isCounted()
        ? table.isOfThisHost(referent) && !host.has(referent.ident())
        : (Names.isAnonymous(referent.ident()) || ReferenceNames.childIn(referent.ident()) != null)
            && referent.references() == 0 && !referent.isInUse()));
  }

  /** Looks at what all objects refer to; one such look at a time. */
  private Future<Void> trace(Consumer<Map<String, Set<String>>> look) {
    long began = nowMs.getAsLong();
    tracing = true;
    return host.references().<Void>map(references -> {
      look.accept(references);
      return null;
    }).onComplete(done -> {
      long now = nowMs.getAsLong();
      restsUntilMs = now + (now - began) * RESTS_AFTER;
      tracing = false;
    });
  }

  /**
   * Removes those that no object was found to hold at that time and since. One look is not enough: a value may be moved
   * from an object that is looked at later to one that was looked at before.
   */
  private void removeUnheld(List<Referent> unreferenced, Map<String, Set<String>> references, long nowMs,
      long sinceMs) {
    Set<String> held = reachedFrom(referent -> referent.references() > 0, references);
    for (Referent referent : unreferenced) {
      referent.seen(held.contains(referent.ident()), nowMs);
      if (referent.removeForgotten(sinceMs)) {
        table.drop(referent);
      }
    }
  }

  // ---------------------------------------------------------------- short of memory

  /**
   * Removes the objects without references, without the time of grace.
   *
   * @param isShort whether to look through all objects for those that were taken out of their containers
   * @return completes when those without references are dropped
   */
  Future<?> makeRoom(boolean isShort) {
    long now = nowMs.getAsLong();
    List<Future<?>> drops = removeReleased(now);
    if (!drops.isEmpty() || !isShort || tracing || now < restsUntilMs) {
      return Future.join(drops);
    }
    List<Referent> unreferenced = table.all().stream().filter(Referent::isHeldAtMost).toList();
    return trace(references -> removeUnheld(unreferenced, references, now, now - 1));
  }

  // ---------------------------------------------------------------- what holds what

  /**
   * Keeps the host from dropping as idle what other clients made and named objects or those of Python clients refer to.
   */
  Future<Void> keep() {
    return host.references().map(references -> {
      reached(references, name -> !Names.isAnonymous(name) || table.find(name) != null).stream()
          .filter(Names::isAnonymous).forEach(host::touch);
      return null;
    });
  }

  /** Names of the objects that are no Python client's or that are needed, and of all that these hold. */
  private Set<String> reachedFrom(Predicate<Referent> needed, Map<String, Set<String>> references) {
    return reached(references, name -> {
      Referent referent = table.find(name);
      return referent == null || !referent.isCounted() || needed.test(referent);
    });
  }

  private Set<String> reached(Map<String, Set<String>> references, Predicate<String> isRoot) {
    Deque<String> left = new ArrayDeque<>();
    references.keySet().stream().filter(isRoot).forEach(left::push);
    table.all().stream().filter(Referent::isOwn).map(Referent::ident).filter(isRoot).forEach(left::push);
    Set<String> reached = new HashSet<>();
    while (!left.isEmpty()) {
      String name = left.pop();
      if (reached.add(name)) {
        references.getOrDefault(name, Set.of()).forEach(left::push);
        Referent referent = table.find(name);
        if (referent != null) {
          referent.holds().forEach(left::push);
        }
      }
    }
    return reached;
  }
}
