package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.ClientId;
import io.holdfast.object.WaitLine;
import io.holdfast.overview.Use;
import io.holdfast.system.Hashes;
import io.holdfast.types.pool.PoolFact.ActorOffered;
import io.holdfast.types.pool.PoolFact.InternalsOffered;
import io.holdfast.types.pool.PoolFact.WorkerAttached;
import io.holdfast.types.pool.PoolFact.WorkerLeaving;
import io.holdfast.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An attached worker. */
final class PoolWorker {
  private static final int MOST_ABANDONED = 10_000;
  private static final int MOST_THREADS = 1_000;
  private static final int LONGEST_NAME = 255;
  private static final int MOST_OFFERS_SHOWN = 6;
  /** Methods of one type of actors at a time, so that slow ones leave threads to the other types. */
  private static final int MOST_OF_TYPE = 256;

  private final WorkerAttached attached;
  private final Set<Need> offers = new HashSet<>();
  private final Map<String, HostedClass> actors = new TreeMap<>();
  private final Map<String, InternalsOffered> internals = new TreeMap<>(); // by type; most have none
  private final WorkerThread any; // for all that belongs to no thread
  private final Map<String, WorkerThread> threads = new HashMap<>(); // that have objects of their own, by name
  private final WaitLine listeners;
  private final WaitLine mourners;
  private final WaitLine farewell;
  private final Set<Long> abandoned = new LinkedHashSet<>(); // calls that it runs and nobody waits for
  private final Map<String, Integer> methods = new HashMap<>(); // that it runs, by the type of their actors
  private final Set<String> sessions = new LinkedHashSet<>(); // that take its calls, or have attached it
  private final Set<Need> alone = new HashSet<>(); // the tasks with a limit of 1
  private final Map<Long, Need> late = new HashMap<>(); // the abandoned attempts of those, until it answers them
  private int suspects;
  private PendingTask onTrial; // the attempt that keeps other suspect attempts away; null for none
  private int running;
  private boolean leaving;
  private boolean gone;

  /**
   * A worker.
   *
   * @param takers wait for calls
   * @param listeners wait for news alone
   * @param mourners wait for its end
   * @param farewell waits for its last answers
   */
  PoolWorker(WorkerAttached attached, WaitLine takers, WaitLine listeners, WaitLine mourners, WaitLine farewell) {
    this.attached = attached;
    sessions.add(attached.session());
    any = new WorkerThread(takers);
    this.listeners = listeners;
    this.mourners = mourners;
    this.farewell = farewell;
    functions().forEach(function -> offers.add(Need.function(function)));
    classes().keySet().forEach(typeid -> offers.add(Need.typeid(typeid)));
    if (attached.code()) {
      offers.add(Need.CODE);
    }
  }

  /** What facts have in place of a worker's id: whoever knows the id can take the worker's calls. */
  static String digestOf(String id) {
    return Hashes.sha256(id);
  }

  /** The facts that give a pool this worker. */
  Stream<PoolFact> facts() {
    return leaving ? Stream.of(attached, new WorkerLeaving(number())) : Stream.concat(
        Stream.concat(Stream.of(attached), internals.values().stream()),
        actors.entrySet().stream().map(each -> new ActorOffered(number(), each.getKey(), each.getValue())));
  }

  void offer(ActorOffered actor) {
    actors.put(actor.name(), actor.described());
    offers.add(Need.actor(actor.name()));
  }

  void offer(InternalsOffered now) {
    InternalsOffered before = internals.put(now.name(), now);
    if (before != null) {
      before.tasks().keySet().forEach(function -> offers.remove(Need.task(now.name(), function)));
    }
    now.tasks().keySet().forEach(function -> offers.add(Need.task(now.name(), function)));
  }

  Map<String, InternalsOffered> internals() {
    return internals;
  }

  /** The classes of its actors, by type. */
  Map<String, HostedClass> actors() {
    return actors;
  }

  String digest() {
    return attached.digest();
  }

  long number() {
    return attached.worker();
  }

  String name() {
    return attached.name();
  }

  boolean isOf(String ended) {
    return attached.session().equals(ended);
  }

  Set<String> sessions() {
    return sessions;
  }

  Use.Worker shown() {
    List<String> all = leaving ? List.of() : Stream.of(
        actors.keySet().stream().map(type -> "actor " + type),
        internals.values().stream().flatMap(its -> its.tasks().keySet().stream()).distinct().map(its -> "task " + its),
        functions().stream().map(function -> "function " + function),
        classes().keySet().stream().map(typeid -> "class " + typeid),
        Stream.of("functions by value").filter(text -> attached.code())).flatMap(each -> each).toList();
    return new Use.Worker(name(), all.stream().limit(MOST_OFFERS_SHOWN).toList(),
        Math.max(0, all.size() - MOST_OFFERS_SHOWN), sessions.stream().limit(MOST_THREADS).map(ClientId::of).toList());
  }

  List<String> functions() {
    return attached.functions();
  }

  Map<String, HostedClass> classes() {
    return attached.classes();
  }

  Set<Need> offers() {
    return offers;
  }

  boolean offers(Need need) {
    return offers.contains(need.offer()) && !need.declinedBy().contains(number());
  }

  /** Whether it offers that, and has room for such a call now. */
  boolean mayTake(Need need) {
    if (need.kind() == Need.Kind.TASK && need.isSuspect() && onTrial != null) {
      return false;
    }
    return offers(need) && (need.kind() != Need.Kind.ACTOR
        || methods.getOrDefault(need.name(), 0) < MOST_OF_TYPE && !(need.isSuspect() && suspects > 0));
  }

  void beginTrial(PendingTask attempt) {
    onTrial = attempt;
  }

  /** Does nothing unless this call is the one on trial. */
  void endTrial(PendingTask task) {
    if (onTrial == task) {
      onTrial = null;
      threadOfTasks().takers().look();
    }
  }

  /** It runs one more method of an actor, or one less. */
  void count(String type, boolean isSuspect, int more) {
    suspects += isSuspect ? more : 0;
    int now = methods.merge(type, more, Integer::sum);
    if (more < 0 && (isSuspect || now == MOST_OF_TYPE - 1)) {
      any.takers().look();
    }
  }

  /** Those who wait for whatever comes. */
  WaitLine takers() {
    return any.takers();
  }

  /** Where it takes calls with this need; null if it never has. Tasks leave the takers of methods to these. */
  WorkerThread threadFor(Need need) {
    return need != null && need.kind() == Need.Kind.TASK ? threadOfTasks() : any;
  }

  WorkerThread threadOfTasks() {
    return threads.get(ActorTurn.THREAD_OF_TASKS);
  }

  WaitLine listeners() {
    return listeners;
  }

  WaitLine mourners() {
    return mourners;
  }

  /**
   * The thread of that name, which may be new.
   *
   * @param name empty for any thread
   * @param opener opens the line in which it waits
   */
  WorkerThread thread(String name, Supplier<WaitLine> opener) {
    WorkerThread known = name.isEmpty() ? any : threads.get(name);
    if (known == null) {
      if (name.length() > LONGEST_NAME) {
        throw new BadArguments("the name of a thread has at most " + LONGEST_NAME + " characters, not "
            + name.length());
      }
      if (threads.size() >= MOST_THREADS) {
        throw new Unavailable("a worker has at most " + MOST_THREADS + " threads with objects of their own; let some "
            + "objects share a thread");
      }
      known = new WorkerThread(opener.get());
      threads.put(name, known);
    }
    return known;
  }

  /** The thread that has this object. @param object the worker's own id, which begins with the name of the thread */
  WorkerThread threadOf(String object) {
    int slash = object.indexOf('/');
    return slash < 0 ? any : threads.getOrDefault(object.substring(0, slash), any);
  }

  /** Calls of its objects that nobody has taken yet. */
  List<PendingTask> waiting() {
    return Stream.concat(Stream.of(any), threads.values().stream())
        .flatMap(thread -> thread.methods().values().stream()).toList();
  }

  /** Whether those who take calls for this thread have to be told something. */
  boolean hasNews(WorkerThread thread) {
    return gone || !thread.news().isEmpty();
  }

  boolean isGone() {
    return gone;
  }

  WaitLine farewell() {
    return farewell;
  }

  /** Whether it gets no more calls. */
  boolean isLeaving() {
    return leaving;
  }

  /** From now on it offers nothing. */
  void retire() {
    leaving = true;
    offers.clear();
    actors.clear();
    internals.clear();
  }

  /** Its session has ended. Those who still take calls for it are told, and those who wait for its end. */
  void leave() {
    gone = true;
    farewell.look();
    mourners.look();
    lookForWork();
  }

  /** Tells it that somebody does not need an object any more. @param object the worker's own id */
  void forget(String object) {
    tell(threadOf(object), new WorkerTask.ForgetObject<>(object));
  }

  private void tell(WorkerThread thread, WorkerTask<Value> piece) {
    thread.news().add(piece);
    thread.takers().look();
    listeners.look();
  }

  /** Tells it that nobody waits for the answer of a call that it runs. */
  void abandon(PendingTask task) {
    if (abandoned.size() >= MOST_ABANDONED) { // it does not answer them
      abandoned.remove(abandoned.iterator().next());
    }
    abandoned.add(task.id());
    if (task.isAttempt() && task.isAtWorker() && alone.contains(task.need().offer())) {
      late.put(task.id(), task.need().offer());
    }
    tell(threadFor(task.need()), new WorkerTask.CancelTask<>(task.id()));
  }

  /** Whether this is the answer of such a call; true only once. */
  boolean wasAbandoned(long task) {
    late.remove(task);
    return abandoned.remove(task);
  }

  /** It has promised to answer each attempt of these tasks whose limit is 1, even if that was abandoned. */
  void answersStopped(InternalsOffered offered) {
    offered.tasks().forEach((function, atOnce) -> {
      if (atOnce == 1) {
        alone.add(Need.task(offered.name(), function));
      }
    });
  }

  /** Whether it still runs an abandoned attempt of a task that must not overlap. */
  boolean isLateWith(Need task) {
    return late.containsValue(task);
  }

  /** Lets those who wait look whether there is something for them. */
  void lookForWork() {
    listeners.look();
    any.takers().look();
    threads.values().forEach(thread -> thread.takers().look());
  }

  int running() {
    return running;
  }

  void running(int more) {
    running += more;
    if (running == 0) {
      farewell.look();
    }
  }
}
