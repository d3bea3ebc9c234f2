package io.holdfast.types.pool;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.Default;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.Changeable;
import io.holdfast.object.HostedPool;
import io.holdfast.object.SharedObject;
import io.holdfast.overview.Use;
import io.holdfast.types.pool.OfferedCode.AttachedWorker;
import io.holdfast.types.pool.PoolFact.ActorOffered;
import io.holdfast.types.pool.PoolFact.InternalsOffered;
import io.holdfast.types.pool.PoolFact.ObjectForgotten;
import io.holdfast.types.pool.PoolFact.TaskOver;
import io.holdfast.types.pool.PoolFact.TasksTaken;
import io.holdfast.types.pool.PoolFact.WorkerAttached;
import io.holdfast.types.pool.PoolFact.WorkerLeaving;
import io.holdfast.types.pool.PoolFact.WorkerLost;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A pool. Its state is the workers that are attached, and a cluster keeps that in its log. The calls that are under way
 * belong to callers that wait, so they end with the host; their facts only say what happened.
 *
 * <p>Each waiting caller has a line of its own, and so have the takers of each worker. Between two turns no call waits
 * that an idle taker could run.
 */
@ApiStatus.Internal
public final class PoolObject extends HostedPool<PoolFact> implements SharedPool<Value> {
  private static final int MOST_CALLS = 50_000;
  private static final long MOST_BYTES = 1L << 34;
  private static final int MOST_WORKERS = 10_000;
  private static final long LONGEST_PATIENCE_MS = 3_600_000;
  private static final int MOST_TRIES = 100;
  private static final int MOST_TAKEN = 1_000;
  /** What one take returns weighs at most so much, unless it is one call: a frame has 16 MiB. */
  private static final long HEAVIEST_TAKEN = 2 << 20;
  private static final int MOST_REFUSALS = 3;
  private static final int SHORTEST_ID = 16;
  private static final int LONGEST_NAME = 255;
  /** Characters of all names and docs that one worker offers. */
  private static final int LONGEST_OFFER = 1 << 18;
  private static final int MOST_ACTOR_TYPES = 1_000;
  private static final int MOST_SHOWN = 9;
  /** In place of the id of a call in {@link #actorSends}. */
  private static final long OF_NEXT_ANSWERS = 0;

  private long mostBytes;
  private int mostWorkers;
  private long patienceMs;
  private final TaskBoard tasks;
  private final Workforce workers = new Workforce();
  private final LatestMethods methods = new LatestMethods();
  private final Set<String> takers = new HashSet<>(); // sessions that have taken calls
  private final Map<String, List<ObjectCall>> unclaimed = new HashMap<>(); // by session: for its next answers
  private long over; // calls that were answered or given up
  private HandOut latest; // what the last take was given
  private boolean isMoving; // to another node, which could not take the answers of calls that begin here

  /** What one take is given, as long as it may be refused. */
  private record HandOut(WorkerThread thread, List<PendingTask> tasks, List<WorkerTask<Value>> news) {
  }

  PoolObject(@Changeable @Default("10000") int calls, @Changeable @Default("268435456") long bytes,
      @Changeable @Default("1000") int workers, @Changeable @Default("30000") long patienceMs) {
    this.patienceMs = inRange("patience_ms", patienceMs, LONGEST_PATIENCE_MS);
    mostBytes = inRange("bytes", bytes, MOST_BYTES);
    mostWorkers = (int) inRange("workers", workers, MOST_WORKERS);
    tellsUse();
    tasks = new TaskBoard((int) inRange("calls", calls, MOST_CALLS), mostBytes);
  }

  private static long inRange(String name, long value, long most) {
    if (value < 1 || value > most) {
      throw new BadArguments("'" + name + "' is 1 to " + most + ", not " + value);
    }
    return value;
  }

  // ---------------------------------------------------------------- callers

  @Override
  public Future<Value> call(String function, List<Value> args, Map<String, Value> named, int tries) {
    Need need = Need.function(function);
    if (!workers.expects(need)) {
      throw new Unavailable("no attached worker offers the function '" + shortened(function) + "'" + knownFunctions()
          + ". Attach a worker that does, or check the name");
    }
    long id = newToken();
    return ask(task(id, need, inTries(tries), weight(args, named), (attempt, timeout) ->
        new WorkerTask.CallFunction<>(id, function, args, named, attempt, timeout)), this::value);
  }

  @Override
  public Future<Value> run(Value code, List<Value> args, Map<String, Value> named, int tries) {
    if (!workers.expects(Need.CODE)) {
      throw new Unavailable("no attached worker accepts functions by value. Attach one that does, or call a function "
          + "by its name");
    }
    long id = newToken();
    return ask(task(id, Need.CODE, inTries(tries), weight(args, named) + Weight.of(code, mostBytes),
        (attempt, timeout) -> new WorkerTask.RunCode<>(id, code, args, named, attempt, timeout)), this::value);
  }

  @Override
  public Future<Optional<HostedObject>> make(String typeid, List<Value> args, Map<String, Value> named) {
    Need need = Need.typeid(typeid);
    if (!workers.expects(need)) {
      return Future.succeededFuture(Optional.empty());
    }
    long id = newToken();
    return ask(task(id, need, 1, weight(args, named), (attempt, timeout) ->
        new WorkerTask.MakeObject<>(id, typeid, args, named, timeout)), task -> {
      if (task.answer().object().isEmpty()) {
        throw new Failed("TypeError", "the worker made no object of " + shortened(typeid));
      }
      return shared(task);
    });
  }

  @Override
  public Future<MethodResult<Value>> invoke(String object, String method, List<Value> args, Map<String, Value> named) {
    PoolWorker worker = workers.ofObject(object);
    if (worker == null || worker.isLeaving()) {
      throw new ObjectGone("the object '" + shortened(object) + "' is gone, because its worker is; make a new one");
    }
    long id = newToken();
    String own = ownId(object);
    WorkerThread thread = worker.thread(own.substring(0, Math.max(0, own.indexOf('/'))), this::openOnLook);
    return ask(new PendingTask(id, null, worker, thread, 1, weight(args, named), deadlineMs(), openOnLook(),
        (attempt, timeout) -> new WorkerTask.CallMethod<>(id, own, method, args, named, timeout)),
        task -> new MethodResult<>(task.answer().result(), shared(task)));
  }

  @Override
  public Future<Void> forget(String object) {
    PoolWorker worker = workers.ofObject(object);
    if (worker != null) {
      if (worker.threadOf(ownId(object)).news().size() >= MOST_CALLS) {
        throw new Unavailable("the worker of this object has not taken its last " + MOST_CALLS + " news; try again "
            + "later");
      }
      mayRunElsewhere(); // the worker counts references
      worker.forget(ownId(object));
      commit(new ObjectForgotten(object));
    }
    return Future.succeededFuture();
  }

  @Override
  public Future<Boolean> lost(long number, Wait wait) {
    PoolWorker worker = workers.find(number);
    return worker == null ? Future.succeededFuture(true)
        : worker.mourners().enterOr(wait, worker::isGone, () -> false, () -> true);
  }

  private PendingTask task(long id, Need need, int tries, long weight, PendingTask.Form form) {
    return new PendingTask(id, need, null, null, tries, weight, deadlineMs(), openOnLook(), form);
  }

  private long weight(List<Value> args, Map<String, Value> named) {
    long enough = mostBytes + 1;
    return Weight.of(args, enough) + Weight.of(named.values(), enough);
  }

  /** @param reader makes the caller's result of the answer, or throws */
  private <T> Future<T> ask(PendingTask task, Function<PendingTask, T> reader) {
    tasks.requireRoom(task.weight());
    Future<T> answer = task.caller().park(Wait.forever(), task::isOver, () -> null, () -> {
      end(task);
      return reader.apply(task);
    }, () -> giveUp(task));
    if (task.runsOnce() && !task.isAttempt()) {
      mayRunElsewhere();
    }
    tasks.add(task);
    if (task.actor() != null) {
      methods.add(task);
    } else if (task.hasSlot()) {
      task.limitedBy(after(Math.max(0, task.slotEndMs() - nowMs()), () -> withdrawIfHeldBack(task)));
    }
    workers.wakeFor(task);
    return answer.recover(why -> Future.failedFuture(task.isOver() ? why : task.told((HoldfastException) why)));
  }

  private void end(PendingTask task) {
    over++;
    tasks.remove(task);
    if (task.actor() != null) {
      methods.ended(task);
    }
    if (task.hasBegun()) {
      commit(new TaskOver(task.id())); // a repeat of the call gets the same answer
    }
  }

  /** Its caller does not wait any more. */
  private void giveUp(PendingTask task) {
    end(task);
    if (task.isTaken()) {
      task.worker().abandon(task);
    }
  }

  private Value value(PendingTask task) {
    TaskAnswer<Value> answer = task.answer();
    if (answer.object().isPresent()) {
      forgetUnwanted(task.worker(), answer);
      throw new Failed("TypeError", "a function returned an object to be shared; only classes and methods can");
    }
    return answer.result();
  }

  /** The object in an answer, as callers know it. */
  private static Optional<HostedObject> shared(PendingTask task) {
    return task.answer().object().map(object ->
        new HostedObject(task.worker().number() + "." + object.id(), object.typeid(), object.methods()));
  }

  /** The worker's own id of an object. */
  private static String ownId(String object) {
    return object.substring(object.indexOf('.') + 1);
  }

  // ---------------------------------------------------------------- workers

  @Override
  public Future<Long> attach(String worker, String name, List<String> functions, Map<String, HostedClass> classes,
      boolean code) {
    String session = requireHolder().session();
    if (worker.length() < SHORTEST_ID || worker.length() > LONGEST_NAME) {
      throw new BadArguments("'worker' is a secret of " + SHORTEST_ID + " to " + LONGEST_NAME + " characters, not of "
          + worker.length());
    } else if (name.length() > LONGEST_NAME) {
      throw new BadArguments("'name' has at most " + LONGEST_NAME + " characters, not " + name.length());
    } else if (workers.find(worker) != null) {
      throw new BadArguments("a worker with this id is attached already; choose another id");
    } else if (workers.size() >= mostWorkers) {
      throw new Unavailable("the pool has " + mostWorkers + " workers, its limit; end some, or raise its option "
          + "'workers'");
    }
    requireShort(functions, classes);
    long number = newToken();
    commit(new WorkerAttached(number, name, PoolWorker.digestOf(worker), session, functions, classes, code));
    return Future.succeededFuture(number);
  }

  private static void requireShort(List<String> functions, Map<String, HostedClass> classes) {
    long length = functions.stream().mapToLong(function -> 1 + function.length()).sum()
        + classes.entrySet().stream().mapToLong(each -> 1 + each.getKey().length() + each.getValue().length()).sum();
    if (length > LONGEST_OFFER) {
      throw new TooLarge("the names and docs of what a worker offers take " + length + " characters, and at most "
          + LONGEST_OFFER + " are allowed; offer less, or shorten the docs");
    }
  }

  @Override
  public Future<List<WorkerTask<Value>>> take(String id, List<TaskAnswer<Value>> done, int most, Wait wait,
      String ofThread) {
    String session = requireHolder().session();
    PoolWorker worker = workers.find(id);
    if (worker == null) {
      throw notAttached();
    } else if (most < 0 || most > MOST_TAKEN) {
      throw new BadArguments("'most' is 0 to " + MOST_TAKEN + ", not " + most);
    } else if (ofThread.indexOf('/') >= 0 || most == 0 && !ofThread.isEmpty()) {
      throw new BadArguments("'thread' is a name without a '/', and 'most' is at least 1 with it");
    }
    WorkerThread thread = worker.thread(ofThread, this::openOnLook);
    shareOutMessages(worker, session, done);
    done.forEach(answer -> answered(worker, session, answer));
    takers.add(session);
    worker.sessions().add(session);
    return most == 0
        ? worker.listeners().enterOr(wait, () -> worker.hasNews(thread), List::of,
            () -> handOut(worker, thread, session, 0))
        : thread.takers().enterOr(wait, () -> worker.hasNews(thread) || next(worker, thread) != null, List::of,
            () -> handOut(worker, thread, session, most == 1 ? 1 : shareOf(worker, most)));
  }

  @Override
  public Future<Boolean> leave(String id, Wait wait) {
    PoolWorker worker = workers.find(id);
    if (worker == null) {
      throw notAttached();
    } else if (!worker.isLeaving()) {
      retire(worker);
      commit(new WorkerLeaving(worker.number()));
    }
    return worker.farewell().enterOr(wait, () -> worker.running() == 0, () -> false, () -> true);
  }

  /** Of the tasks of pools, which many workers can run: none should be idle because another has taken them all. */
  private int shareOf(PoolWorker worker, int most) {
    int waiting = tasks.waiting(need -> need.kind() == Need.Kind.CODE && worker.offers(need));
    return waiting == 0 ? most : Math.min(most, 1 + (waiting - 1) / workers.count(Need.CODE));
  }

  private static ObjectGone notAttached() {
    return new ObjectGone("this worker is not attached: it never was, or the session that attached it has ended. "
        + "Attach again, with a new id");
  }

  /** Each answer gets as many of the session's messages as it announces, also if nobody waits for it any more. */
  private void shareOutMessages(PoolWorker worker, String session, List<TaskAnswer<Value>> done) {
    List<ObjectCall> messages = unclaimed.remove(session);
    if (messages == null || messages.size() != done.stream().mapToLong(ActorTask::messagesOf).sum()) {
      return; // a method that announces messages and has none fails
    }
    int from = 0;
    for (TaskAnswer<Value> answer : done) {
      int to = from + ActorTask.messagesOf(answer);
      PendingTask task = tasks.find(answer.id(), worker);
      if (task != null && task.actor() != null && task.isTakenBy(session) && !task.isOver()) {
        task.actor().sends(List.copyOf(messages.subList(from, to)));
      }
      from = to;
    }
  }

  private void answered(PoolWorker worker, String session, TaskAnswer<Value> answer) {
    PendingTask task = tasks.find(answer.id(), worker);
    if (task != null && task.actor() != null && !task.isTakenBy(session)) {
      return; // of an earlier attempt, whose messages are gone
    }
    if (task != null && answer.unstarted().orElse(false)) {
      tasks.takeBack(task);
      task.giveBack();
      tasks.queue(task);
      withdrawIfHeldBack(task);
      workers.wakeAll();
    } else if (task != null && task.need() != null && answer.lacks().isPresent() && mayWaitForAnother(task)) {
      tasks.takeBack(task);
      task.decline(task.need().without(worker.number(), shortened(answer.lacks().get()),
          number -> workers.find(number) != null), nowMs());
      tasks.queue(task);
      workers.wakeFor(task);
    } else if (task != null) {
      task.answer(answer);
    } else if (worker.wasAbandoned(answer.id())) { // otherwise it was answered before, or another worker runs it now
      methods.answered(answer.id());
      forgetUnwanted(worker, answer);
    }
  }

  /**
   * A method that all workers of its type decline would hold up the other calls of its actor. A task waits in its
   * outbox, where the operator sees it.
   */
  private boolean mayWaitForAnother(PendingTask task) {
    if (task.isAttempt()) {
      return workers.count(task.need()) > (task.worker().offers(task.need()) ? 1 : 0);
    }
    return task.actor() == null || task.worker().isLeaving() || workers.count(task.need()) > 1;
  }

  private static void forgetUnwanted(PoolWorker worker, TaskAnswer<Value> answer) {
    answer.object().ifPresent(object -> worker.forget(object.id()));
  }

  private List<WorkerTask<Value>> handOut(PoolWorker worker, WorkerThread thread, String session, int most) {
    if (worker.isGone()) {
      throw notAttached();
    }
    HandOut given = new HandOut(thread, new ArrayList<>(), List.copyOf(thread.news()));
    thread.news().clear();
    List<WorkerTask<Value>> all = new ArrayList<>(given.news);
    long weight = 0;
    for (PendingTask task = nextFor(worker, thread); task != null && given.tasks.size() < most
        && (given.tasks.isEmpty() || weight + task.weight() <= HEAVIEST_TAKEN && !task.goesAlone()
            && !given.tasks.get(0).goesAlone()); task = nextFor(worker, thread)) {
      weight += task.weight();
      given.tasks.add(task);
      WorkerTask<Value> taken = tasks.take(task, worker, session, nowMs());
      all.add(taken);
      if (task.actor() != null) {
        setTimers(task, task.actor());
      } else if (task.isAttempt()) {
        limit(task, task.attempt());
        isolate(task, worker);
      }
    }
    latest = given;
    commit(new TasksTaken(worker.number(), given.tasks.stream().map(PendingTask::id).toList()));
    return all;
  }

  private PendingTask nextFor(PoolWorker worker, WorkerThread thread) {
    PendingTask next = next(worker, thread);
    while (next != null && withdrawIfHeldBack(next)) {
      next = next(worker, thread);
    }
    return next;
  }

  private PendingTask next(PoolWorker worker, WorkerThread thread) {
    return isMoving ? null : tasks.next(worker, thread);
  }

  @Override
  protected boolean windsDown(boolean moves) {
    isMoving = moves;
    if (!moves) {
      inLaterTurn(() -> {
        workers.wakeAll();
        return null;
      });
    }
    return tasks.taken() == 0;
  }

  /** Returns a waiting attempt to the host of its actor, if it can no longer begin. That costs the task nothing. */
  private boolean withdrawIfHeldBack(PendingTask task) {
    HoldfastException why = task.isAttempt() && !task.isTaken() && !task.isOver() ? whyHeldBack(task) : null;
    if (why != null) {
      tasks.unqueue(task);
      task.fail(why);
    }
    return why != null;
  }

  /** Null if the attempt may begin. */
  private HoldfastException whyHeldBack(PendingTask task) {
    if (pausesTask(task.attempt().type(), task.attempt().method())) {
      return new Unavailable("an operator has paused this task; 'holdfast top' shows how to resume it");
    } else if (task.hasSlot() && nowMs() >= task.slotEndMs()) {
      return new Failed(ActorTurn.MISSED_SLOT, "no worker has taken this attempt during its slot; book another");
    }
    return workers.offers(task.need()) ? null : lastWorkerHasGone();
  }

  private static Unavailable lastWorkerHasGone() {
    return new Unavailable("the last worker that had this task has gone; start another");
  }

  /**
   * Suspects begin one after the other, as methods do. But a task may kill its worker after minutes. So before a loss
   * counts against it, it keeps the other suspects away for as long as it runs.
   */
  private void isolate(PendingTask attempt, PoolWorker worker) {
    if (attempt.need().isSuspect()) {
      worker.beginTrial(attempt);
      if (attempt.losses() < ActorTask.TRIES - 1) {
        after(ActorTask.TRIAL_MS, () -> worker.endTrial(attempt));
      }
    }
  }

  private void limit(PendingTask attempt, ActorTurn turn) {
    turn.timeLimitMs().ifPresent(limitMs -> attempt.limitedBy(after(limitMs, () -> {
      if (!attempt.isOver()) {
        attempt.worker().abandon(attempt);
        attempt.answer(new TaskAnswer<>(attempt.id(), Value.none(), Optional.of(new TaskError<>(ActorTurn.TOO_LONG,
            "it took longer than " + limitMs + " ms", Optional.empty(), Optional.empty(), Optional.empty())),
            Optional.empty()));
      }
    })));
  }

  private void setTimers(PendingTask task, ActorTask method) {
    ActorTurn turn = method.turn();
    if (method.isSuspect()) {
      method.own(after(ActorTask.TRIAL_MS, method::endTrial));
    }
    turn.timeLimitMs().ifPresent(limitMs -> method.own(after(limitMs, () -> {
      if (!task.isOver() && !methods.isAbandoned(task)) {
        task.worker().abandon(task);
        task.fail(new Failed(ActorTurn.METHOD_TOO_LONG, turn.type() + "." + turn.method() + " took longer than "
            + limitMs + " ms at the worker " + task.worker().name() + ", the time limit of its class, and had no "
            + "effect; make it faster, or raise the limit"));
      }
      methods.release(task); // without a caller, its actor still waits for it
    })));
  }

  /** Whoever was to get them cannot receive them. */
  private void takeBack(HandOut given) {
    given.thread.news().addAll(given.news);
    for (PendingTask task : given.tasks) {
      tasks.takeBack(task);
      if (task.refuse() < MOST_REFUSALS) {
        tasks.queue(task);
      } else {
        task.fail(new TooLarge("no worker could receive this call, so it did not run. Send less at a time, or raise "
            + "the limit for frames of the worker's listener"));
      }
    }
    workers.wakeAll();
  }

  @Override
  public Future<OfferedCode> offered() {
    Map<String, HostedClass> classes = new LinkedHashMap<>();
    List<AttachedWorker> attached = new ArrayList<>();
    for (PoolWorker worker : workers.all()) {
      worker.classes().forEach(classes::putIfAbsent);
      attached.add(new AttachedWorker(worker.number(), worker.name(), worker.offers(Need.CODE), worker.running(),
          worker.takers().size()));
    }
    return Future.succeededFuture(new OfferedCode(List.copyOf(workers.functions()), classes, attached,
        Optional.of(tasks.waiting(Need::wasDeclined)).filter(count -> count > 0)));
  }

  // ---------------------------------------------------------------- actors

  @Override
  public Future<Void> offerActor(String type, String id, HostedClass described) {
    Optional<ActorRules> rules = ActorRules.in(argumentOfCall(2, "described")); // no fact can have them
    rules.ifPresent(ActorRules::requireFitIndexes);
    WorkerTraits traits = WorkerTraits.in(argumentOfCall(2, "described"));
    checkStorage(type);
    if (!traits.rejoins() && !staying(id).actors().containsKey(type) && isRollingBack(type)) {
      // The admission comes first, or this worker would count as code that still runs.
      return awaitHost(host -> host.admitWorker(type, traits.fingerprint())
          .compose(admitted -> inLaterTurn(() -> addOffer(type, id, described, rules, traits)))
          .compose(host::publish), PoolObject::requireDone);
    }
    DictValue entry = addOffer(type, id, described, rules, traits);
    return !runsActors() ? Future.succeededFuture() : awaitHost(host -> host.publish(entry), PoolObject::requireDone);
  }

  /** Returns what the hosts have to learn. */
  private DictValue addOffer(String type, String id, HostedClass described, Optional<ActorRules> rules,
      WorkerTraits traits) {
    PoolWorker worker = staying(id);
    Map<String, HostedClass> own = new HashMap<>(worker.actors());
    own.put(type, described);
    InternalsOffered internals = new InternalsOffered(worker.number(), type,
        rules.flatMap(ActorRules::internal).orElse(List.of()), rules.flatMap(ActorRules::tasks).orElse(Map.of()));
    Map<String, InternalsOffered> ownInternals = new HashMap<>(worker.internals());
    ownInternals.put(type, internals);
    requireShort(ownInternals.values().stream()
        .flatMap(its -> Stream.concat(its.internal().stream(), its.tasks().keySet().stream())).toList(), own);
    described.requireFitForActors(type);
    HostedClass.requireFitAsInternal(type, internals.internal());
    if (!workers.offers(Need.actor(type)) && workers.actors().size() >= MOST_ACTOR_TYPES) {
      throw new TooLarge("the workers offer " + MOST_ACTOR_TYPES + " types of actors, the limit; end some of them");
    }
    if (!internals.internal().isEmpty() || !internals.tasks().isEmpty() || worker.internals().containsKey(type)) {
      commit(internals);
    }
    commit(new ActorOffered(worker.number(), type, described));
    if (traits.answersStopped()) {
      worker.answersStopped(internals);
    }
    worker.lookForWork();
    return workers.published(type, rules);
  }

  private static Void requireDone(AsyncResult<?> atHost) {
    if (atHost.failed()) {
      throw Call.errorOf(atHost.cause());
    }
    return null;
  }

  private PoolWorker staying(String id) {
    PoolWorker worker = workers.find(id);
    if (worker == null || worker.isLeaving()) {
      throw notAttached();
    }
    return worker;
  }

  @Override
  public Future<ActorOutcome<Value>> act(ActorTurn turn, List<Value> args, Map<String, Value> named, boolean waits) {
    if (turn.task().isPresent()) {
      return attempt(turn, args, named);
    }
    Need need = Need.actor(turn.type());
    if (!waits && !workers.offers(need)) {
      return Future.succeededFuture(ActorTask.lacking(need.missing()));
    } else if (tasks.waiting(need::equals) >= ActorTask.MOST_WITHOUT_WORKER && !workers.offers(need)) {
      throw new Unavailable(ActorTask.MOST_WITHOUT_WORKER + " calls wait for " + need.missing() + ", the limit; "
          + HOW_TO_ATTACH);
    } else if (tasks.isHalf(tasks.waiting(need::equals))) {
      throw new Unavailable("the calls that wait for " + need.missing() + " take half of the pool, and the rest is for "
          + "others; try again later");
    }
    long id = newToken();
    return ask(task(id, need, ActorTask.TRIES, weight(args, named) + turn.weight(mostBytes),
        (attempt, timeout) -> new WorkerTask.CallActor<>(id, turn, args, named))
        .of(new ActorTask(turn, originOfCall()), nowMs()), task -> task.outcome(turn));
  }

  /** It runs once, and does not wait for a worker to come: the host of its actor tries it again. */
  private Future<ActorOutcome<Value>> attempt(ActorTurn turn, List<Value> args, Map<String, Value> named) {
    Need need = Need.task(turn.type(), turn.method());
    if (!workers.offers(need)) {
      return Future.succeededFuture(ActorTask.lacking(need.missing()));
    } else if (!tasks.hasRoomForAttempt()) {
      throw new Unavailable("the tasks that run take half of the pool, and the rest is for other calls; raise its "
          + "options 'calls' and 'bytes'");
    }
    for (PoolWorker worker : workers.all()) {
      if (worker.isLateWith(need)) {
        throw new Unavailable("an attempt that was given up still runs at the worker " + worker.name() + ", and only "
            + "one may run at once; if it hangs, give its calls a timeout, and restart that worker");
      }
    }
    long id = newToken();
    return ask(task(id, need, 1, weight(args, named),
        (attempt, timeout) -> new WorkerTask.CallActor<>(id, turn, args, named)).attempting(turn, nowMs()),
        task -> task.outcome(turn));
  }

  @Override
  public Future<Optional<String>> actorWorker(String type, String key, Wait wait) {
    PendingTask task = methods.running(type, key);
    if (task == null) {
      return Future.succeededFuture(Optional.empty());
    }
    Optional<String> name = Optional.of(task.worker().name());
    return task.actor().mourners(this::openOnLook)
        .enterOr(wait, () -> methods.running(type, key) != task, () -> name, Optional::empty);
  }

  @Override
  public Future<Void> actorSends(String worker, long task, List<ObjectCall> messages) {
    String session = requireHolder().session();
    if (task != OF_NEXT_ANSWERS) {
      takenActor(worker, task).sends(messages);
    } else if (workers.find(worker) != null && takers.contains(session)) { // otherwise its answers are of no use
      unclaimed.put(session, messages);
    }
    return Future.succeededFuture();
  }

  @Override
  public Future<ActorReply> actorAsks(String worker, long task, ObjectCall question) {
    ActorTask method = takenActor(worker, task);
    CallData call = method.question(question, requireHolder().session(), nowMs());
    Future<ActorReply> reply = awaitHost(host -> host.read(call), answer -> {
      method.asks(-1);
      return replyOf(answer);
    });
    method.asks(1);
    return reply;
  }

  @Override
  public Future<ActorReply> actorEntries(String worker, long task, Map<String, Value> range) {
    ActorTask method = takenActor(worker, task);
    if (!runsActors()) { // in a pool of their own, anybody could make up a turn
      throw new BadArguments("only the pool '" + WORKERS + "' reads the entries of actors; attach the worker there");
    }
    CallData call = method.readOfEntries(range, nowMs());
    return awaitHost(host -> host.callActor(call), PoolObject::replyOf);
  }

  @Override
  public Future<Void> taskReports(String worker, long id, long first, List<Value> reports) {
    PendingTask task = tasks.find(id, workers.find(worker));
    if (task == null || !task.isAttempt() || !runsActors()) { // in a pool of their own, anybody could make up a turn
      return Future.succeededFuture();
    }
    CallData call = WorkerReports.call(task.attempt(), first, reports, nowMs());
    return awaitHost(host -> host.callActor(call), PoolObject::requireDone);
  }

  @Override
  public Future<ActorReply> actorSchemas(String id, String type) {
    PoolWorker worker = workers.find(id);
    if (worker == null) {
      throw notAttached();
    } else if (!runsActors() || !worker.actors().containsKey(type)) {
      throw new BadArguments("a worker gets only the schemas of its own types; offer this one at the pool '" + WORKERS
          + "'");
    }
    return awaitHost(host -> Future.succeededFuture(host.schemas(type)), PoolObject::replyOf);
  }

  private static ActorReply replyOf(AsyncResult<Value> answer) {
    return answer.failed() ? ActorReply.of(Call.errorOf(answer.cause())) : new ActorReply(answer.result(), "", "", "");
  }

  private ActorTask takenActor(String worker, long id) {
    PendingTask task = tasks.find(id, workers.find(worker));
    if (task == null || task.actor() == null || !task.isTakenBy(requireHolder().session())) {
      throw new Cancelled("nobody waits for this method of an actor, or another session runs it; take the next call");
    }
    return task.actor();
  }

  // ---------------------------------------------------------------- ends

  @Override
  protected void sessionEnded(String session) {
    workers.all().stream().filter(worker -> worker.isOf(session)).forEach(this::detach);
    if (takers.remove(session)) {
      unclaimed.remove(session);
      workers.all().forEach(worker -> worker.sessions().remove(session));
      tasks.taken(task -> task.isTakenBy(session)).forEach(task -> lose(task, task.worker().isLeaving()));
      methods.lost(task -> task.isTakenBy(session));
    }
  }

  private void detach(PoolWorker worker) {
    boolean wasLeaving = worker.isLeaving();
    retire(worker);
    worker.leave();
    commit(new WorkerLost(worker.number()));
    tasks.taken(task -> task.worker() == worker).forEach(task -> lose(task, wasLeaving));
    methods.lost(task -> task.worker() == worker);
    offerDeclinedAgain();
  }

  /**
   * Methods and tasks of actors may have waited for a worker that has gone, after all others had declined them. These
   * get them once more, so that the last refusal reaches the actor, which can then run its other calls.
   */
  private void offerDeclinedAgain() {
    Predicate<Need> isStranded = need -> (need.kind() == Need.Kind.ACTOR || need.kind() == Need.Kind.TASK)
        && need.wasDeclined() && !workers.offers(need) && workers.offers(need.offer());
    for (List<PendingTask> next = tasks.oldest(isStranded); !next.isEmpty(); next = tasks.oldest(isStranded)) {
      for (PendingTask task : next) {
        tasks.unqueue(task);
        task.forgetDeclines();
        tasks.queue(task);
        workers.wakeFor(task);
      }
    }
  }

  /** It gets no more calls. */
  private void retire(PoolWorker worker) {
    List<Need> ofTasks = worker.offers().stream().filter(need -> need.kind() == Need.Kind.TASK).toList();
    workers.retire(worker, nowMs());
    // An attempt does not wait here for a worker to come, because the next one may know its task by another name.
    ofTasks.stream().filter(need -> !workers.offers(need)).flatMap(need -> tasks.waitingFor(need).stream()).toList()
        .forEach(attempt -> {
          tasks.unqueue(attempt);
          attempt.fail(lastWorkerHasGone());
        });
    after(patienceMs, this::giveUpWaiting);
    for (PendingTask task : worker.waiting()) {
      tasks.unqueue(task);
      task.fail(new ObjectGone("the object of this call was lost with its worker " + worker.name()
          + " before the call ran; make a new one"));
    }
    offerDeclinedAgain();
  }

  /** No other worker has come for these calls. */
  private void giveUpWaiting() {
    for (Need need : workers.giveUp(nowMs() - patienceMs)) {
      for (PendingTask task : tasks.waitingFor(need)) {
        tasks.unqueue(task);
        task.fail(new Unavailable("the worker that offered this is gone, and no other has come within " + patienceMs
            + " ms. Attach one, and call again"));
      }
    }
  }

  /** Who ran it is gone. */
  private void lose(PendingTask task, boolean wasLeaving) {
    PoolWorker worker = task.worker();
    tasks.takeBack(task);
    task.lose();
    if (task.actor() != null ? task.actor().survivesLoss(nowMs()) : task.need() != null && task.mayRunAgain()) {
      if (task.actor() != null && task.actor().isSuspect()) {
        task.suspect();
      }
      tasks.queue(task);
      workers.wakeAll();
    } else if (task.actor() != null) {
      task.fail(new Failed("RuntimeError", ActorTask.TRIES + " workers were lost while they ran this method, the last "
          + "one " + worker.name() + ". The call had no effect; see the output of the workers for why they end"));
    } else if (task.isAttempt() && wasLeaving) { // a deployment must not make a long task a suspect
      task.giveBack();
      task.fail(new Unavailable("the worker " + worker.name() + " was stopped before this task had ended, so another "
          + "one runs it again; a longer --grace lets it finish"));
    } else {
      task.fail(new Unknown("the worker " + worker.name() + " was lost while it ran this call, so nobody knows how far "
          + "it came"));
    }
  }

  // ---------------------------------------------------------------- facts

  @Override
  protected void apply(PoolFact fact) {
    if (fact instanceof WorkerAttached attached) {
      workers.add(new PoolWorker(attached, openOnLook(), openOnLook(), openOnLook(), openOnLook()));
    } else if (fact instanceof ActorOffered actor) {
      workers.find(actor.worker()).offer(actor);
    } else if (fact instanceof InternalsOffered internals) {
      workers.find(internals.worker()).offer(internals);
    } else if (fact instanceof WorkerLeaving leaving) {
      workers.find(leaving.worker()).retire();
    } else if (fact instanceof WorkerLost lost) {
      workers.remove(workers.find(lost.worker()));
    }
  }

  /** The calls and workers that it has stay. */
  @Override
  protected void applyOptionsOf(SharedObject<?> changed) {
    PoolObject next = (PoolObject) changed;
    mostBytes = next.mostBytes;
    mostWorkers = next.mostWorkers;
    patienceMs = next.patienceMs;
    tasks.takeLimitsOf(next.tasks);
  }

  /** The timers of workers that have left were set by the earlier patience. */
  @Override
  protected void prepareOptionsOf(SharedObject<?> changed) {
    after(((PoolObject) changed).patienceMs, this::giveUpWaiting);
  }

  @Override
  protected boolean passesCallsOn() {
    return true;
  }

  @Override
  protected boolean changesState(PoolFact fact) {
    return fact instanceof WorkerAttached || fact instanceof WorkerLeaving || fact instanceof WorkerLost
        || fact instanceof ActorOffered || fact instanceof InternalsOffered;
  }

  @Override
  protected Stream<PoolFact> snapshot() {
    return workers.all().stream().flatMap(PoolWorker::facts);
  }

  @Override
  protected Runnable undo(PoolFact fact) {
    if (fact instanceof TasksTaken) {
      HandOut given = latest;
      return () -> takeBack(given);
    }
    if (fact instanceof ObjectForgotten forgotten) {
      PoolWorker worker = workers.ofObject(forgotten.object());
      String own = ownId(forgotten.object());
      return () -> worker.threadOf(own).news().removeLastOccurrence(new WorkerTask.ForgetObject<Value>(own));
    }
    return fact instanceof WorkerAttached attached
        ? () -> workers.remove(workers.ofObject(attached.worker() + ".")) : null;
  }

  @Override
  protected boolean isInUse() {
    return tasks.waiting() > 0;
  }

  @Override
  protected Use use() {
    return new Use.Pool(tasks.waiting(), tasks.taken(), over, unfit(), workers.shown());
  }

  /** The calls that all workers have declined, and those of actors without a worker. */
  private Optional<Use.Unfit> unfit() {
    Predicate<Need> unmet = need -> (need.wasDeclined() || need.kind() == Need.Kind.ACTOR) && !workers.offers(need);
    List<PendingTask> oldest = tasks.oldest(unmet);
    return oldest.stream().map(PendingTask::declinedAtMs).min(Long::compare).map(sinceMs -> new Use.Unfit(
        tasks.waiting(unmet), listed(oldest.stream().map(task -> task.need().missing()).distinct().sorted().toList()),
        nowMs() - sinceMs));
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("workers", Value.of(workers.size()));
    details.accept("waiting_calls", Value.of(tasks.waiting()));
    details.accept("running_calls", Value.of(tasks.taken()));
    details.accept("bytes", Value.of(tasks.bytes()));
    unfit().ifPresent(unfit -> details.accept("workers_lack", Value.of(unfit.lacks())));
  }

  // ---------------------------------------------------------------- words

  private static int inTries(int tries) {
    return (int) inRange("tries", tries, MOST_TRIES);
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST_NAME ? text : text.substring(0, LONGEST_NAME) + "…";
  }

  private String knownFunctions() {
    Set<String> all = workers.functions();
    return all.isEmpty() ? "" : "; there are " + listed(all);
  }

  private static String listed(Collection<String> all) {
    return all.stream().limit(MOST_SHOWN).collect(Collectors.joining(", ")) + (all.size() > MOST_SHOWN ? " …" : "");
  }
}
