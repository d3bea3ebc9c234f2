package io.holdfast.types.pool;

import io.holdfast.model.JavaValues;
import io.holdfast.overview.Use;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The workers that are attached to a pool. */
final class Workforce {
  private static final int MOST_MISSING = 10_000;
  private static final int MOST_SHOWN = 200;

  private final Map<String, PoolWorker> byDigest = new LinkedHashMap<>(); // the longest without a new call first
  private final Map<String, PoolWorker> byId = new HashMap<>(); // of those that have called; saves a digest each time
  private final Map<String, PoolWorker> byNumber = new HashMap<>();
  /** What nobody offers any more, and since when, the longest first: a worker that ended may soon be replaced. */
  private final Map<Need, Long> missing = new LinkedHashMap<>();

  void add(PoolWorker worker) {
    missing.keySet().removeAll(worker.offers());
    byDigest.put(worker.digest(), worker);
    byNumber.put(String.valueOf(worker.number()), worker);
  }

  void remove(PoolWorker worker) {
    byDigest.remove(worker.digest());
    byId.values().remove(worker);
    byNumber.remove(String.valueOf(worker.number()));
  }

  /** It offers nothing any more; calls for what it offered wait for another worker. */
  void retire(PoolWorker worker, long nowMs) {
    List<Need> offered = List.copyOf(worker.offers());
    worker.retire();
    for (Need need : offered) {
      if (need.kind() != Need.Kind.ACTOR && missing.size() < MOST_MISSING && !offers(need)) {
        missing.put(need, nowMs);
      }
    }
  }

  /** Whether a worker offers it, or did so a moment ago. */
  boolean expects(Need need) {
    return offers(need) || missing.containsKey(need);
  }

  /** Expects no longer what has been missing since that time. @return what that is */
  List<Need> giveUp(long sinceMs) {
    List<Need> over = missing.entrySet().stream().takeWhile(each -> each.getValue() <= sinceMs).map(Map.Entry::getKey)
        .toList();
    missing.keySet().removeAll(over);
    return over;
  }

  int size() {
    return byDigest.size();
  }

  /** In the order in which they get calls. */
  List<PoolWorker> all() {
    return new ArrayList<>(byDigest.values());
  }

  /** For the overview. */
  List<Use.Worker> shown() {
    return byDigest.values().stream().limit(MOST_SHOWN).map(PoolWorker::shown).toList();
  }

  /** Null when there is none. */
  PoolWorker find(String id) {
    return byId.computeIfAbsent(id, unknown -> byDigest.get(PoolWorker.digestOf(unknown)));
  }

  /** Null when it is gone. @param number as others know it */
  PoolWorker find(long number) {
    return byNumber.get(String.valueOf(number));
  }

  /** Null when it is gone. @param object its id for callers, which begins with the worker's number */
  PoolWorker ofObject(String object) {
    int dot = object.indexOf('.');
    return dot < 0 ? null : byNumber.get(object.substring(0, dot));
  }

  boolean offers(Need need) {
    for (PoolWorker worker : byDigest.values()) {
      if (worker.offers(need)) {
        return true;
      }
    }
    return false;
  }

  /** How many offer it. */
  int count(Need need) {
    return (int) byDigest.values().stream().filter(worker -> worker.offers(need)).count();
  }

  /** The names of all functions that they offer, sorted. */
  Set<String> functions() {
    Set<String> functions = new TreeSet<>();
    byDigest.values().forEach(worker -> functions.addAll(worker.functions()));
    return functions;
  }

  /** The types of actors that they offer, each with the methods of all its versions. */
  Map<String, HostedClass> actors() {
    Map<String, HostedClass> all = new TreeMap<>();
    byDigest.values().forEach(worker -> worker.actors().forEach((type, its) -> all.merge(type, its, HostedClass::and)));
    return all;
  }

  /**
   * A type as hosts store it, with the methods and tasks of all its versions. A method is internal if one says so.
   *
   * @param latest the rules of the latest offer
   */
  DictValue published(String type, Optional<ActorRules> latest) {
    Set<String> internal = new TreeSet<>();
    Map<String, Integer> tasks = new TreeMap<>();
    byDigest.values().stream().map(worker -> worker.internals().get(type)).filter(Objects::nonNull).forEach(its -> {
      internal.addAll(its.internal());
      tasks.putAll(its.tasks());
    });
    latest.flatMap(ActorRules::tasks).ifPresent(tasks::putAll);
    HostedClass all = actors().get(type);
    Map<String, HostedClass.HostedMethod> methods = new TreeMap<>(all.methods());
    methods.keySet().removeAll(internal);
    Map<Value, Value> entry = new LinkedHashMap<>(
        ((DictValue) JavaValues.toValue(new HostedClass(all.doc(), methods))).entries());
    if (latest.isPresent() || !internal.isEmpty() || !tasks.isEmpty()) {
      ActorRules rules = latest.orElse(ActorRules.UNKNOWN);
      entry.put(Value.of(ActorRules.KEY), JavaValues.toValue(new ActorRules(rules.handlesRefusals(),
          rules.timeLimitMs(), Optional.of(List.copyOf(internal)).filter(names -> !names.isEmpty()),
          Optional.of(tasks).filter(names -> !names.isEmpty()), rules.changesTo(), rules.state(),
          rules.taskTerms(), rules.schema(), rules.fingerprint(), rules.taskRates())));
    }
    return DictValue.of(type, new DictValue(entry));
  }

  /** A call has come: who is idle and can run it looks for work. The next call goes to another. */
  void wakeFor(PendingTask task) {
    if (task.need() == null) {
      task.thread().takers().look();
      return;
    }
    for (PoolWorker worker : byDigest.values()) {
      WorkerThread thread = worker.threadFor(task.need());
      if (thread != null && !thread.takers().isEmpty() && worker.mayTake(task.need())) {
        byDigest.remove(worker.digest());
        byDigest.put(worker.digest(), worker);
        worker.lookForWork();
        return;
      }
    }
  }

  /** Several calls may have come at once. */
  void wakeAll() {
    byDigest.values().forEach(PoolWorker::lookForWork);
  }
}
