package io.holdfast.types.pool;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a worker must offer to run a call.
 *
 * @param declinedBy the numbers of the workers that offer it, and have found that they cannot run the call
 * @param lacks what the last of them does not have; empty if no worker has declined the call
 * @param isSuspect whether the call may be what kills workers, so that it must not run beside another such call
 */
record Need(Kind kind, String name, Set<Long> declinedBy, String lacks, boolean isSuspect) {
  enum Kind { FUNCTION, CLASS, CODE, ACTOR, TASK }

  /** That the worker accepts functions by value. */
  static final Need CODE = new Need(Kind.CODE, "");

  Need(Kind kind, String name) {
    this(kind, name, Set.of(), "", false);
  }

  static Need function(String name) {
    return new Need(Kind.FUNCTION, name);
  }

  static Need typeid(String name) {
    return new Need(Kind.CLASS, name);
  }

  static Need actor(String type) {
    return new Need(Kind.ACTOR, type);
  }

  static Need task(String type, String function) {
    return new Need(Kind.TASK, ActorRules.nameOfTasks(type, function));
  }

  /** What to tell the operator if no worker meets it. */
  String missing() {
    return wasDeclined() ? lacks : (kind == Kind.TASK ? "the task '" : "the actor type '") + name + "'";
  }

  boolean wasDeclined() {
    return !declinedBy.isEmpty();
  }

  /** The same as workers offer it. */
  Need offer() {
    return wasDeclined() || isSuspect ? new Need(kind, name) : this;
  }

  Need suspected() {
    return new Need(kind, name, declinedBy, lacks, true);
  }

  /** The same without this worker. @param isAttached the others are forgotten, because workers come and go */
  Need without(long worker, String what, Predicate<Long> isAttached) {
    Set<Long> all = new HashSet<>(declinedBy);
    all.removeIf(isAttached.negate());
    all.add(worker);
    return new Need(kind, name, Set.copyOf(all), what, isSuspect);
  }
}
