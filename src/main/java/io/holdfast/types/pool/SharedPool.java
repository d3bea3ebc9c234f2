package io.holdfast.types.pool;

import io.holdfast.model.Default;
import io.holdfast.model.Names;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.model.marks.OutsideTransactions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Calls that processes outside the host run. Such a process is a <em>worker</em>: an ordinary client that says what it
 * offers ({@link #attach}) and then takes calls in a loop ({@link #take}).
 *
 * @param <V> the class of arguments and results; {@code Object} takes all
 */
@OutsideTransactions
@SharedType(value = "pool", doc = "Runs people's own code in attached workers. A worker is a client that offers "
    + "functions and classes, and then takes calls in a loop. Callers wait for the answer. Options: calls, how many "
    + "calls may be unanswered at the same time; bytes, how many bytes their arguments may take together, roughly; "
    + "workers, how many workers may be attached; patience_ms, how long calls wait for another worker when the last "
    + "one that offered what they need is gone. A pool lives in memory; a cluster keeps which workers are "
    + "attached.")
public interface SharedPool<V> {
  /** The name of the pool that a host has from the start. */
  String WORKERS = Names.WORKERS;

  /** How to get a worker, for errors. */
  String HOW_TO_ATTACH = "attach a worker that has the code: "
      + "holdfast worker MODULE --at HOST:PORT (docs/workers.md)";

  @Operation(value = "Runs a function that a worker offers, and returns its result. If the worker is lost meanwhile, "
      + "the function runs again in another, at most 'tries' times: so it may run more than once. Fails with Failed if "
      + "the function does, with Unavailable if no attached worker offers it, and with Unknown if the call ends while "
      + "the function runs.", grows = true)
  Future<V> call(String function, @Default("[]") List<V> args, @Default("{}") Map<String, V> named,
      @Default("3") int tries);

  @Operation(value = "Runs a function that the caller sends along, in a worker that accepts code. Otherwise as call.",
      grows = true)
  Future<V> run(V code, @Default("[]") List<V> args, @Default("{}") Map<String, V> named, @Default("3") int tries);

  @Operation(value = "Makes an object of a class that a worker offers. The object lives in that worker. Returns null "
      + "if no attached worker offers the class. Never runs twice: fails with Unknown if the worker is lost meanwhile.",
      grows = true)
  Future<Optional<HostedObject>> make(String typeid, @Default("[]") List<V> args, @Default("{}") Map<String, V> named);

  @Operation(value = "Calls a method of an object that make or another method has returned. Never runs twice: fails "
      + "with Unknown if the worker is lost while the method runs, and with ObjectGone if it was lost before.",
      grows = true)
  Future<MethodResult<V>> invoke(String object, String method, @Default("[]") List<V> args,
      @Default("{}") Map<String, V> named);

  @Operation("Tells the worker of an object that one of those who had got the object no longer needs it.")
  Future<Void> forget(String object);

  @Operation(value = "Waits until a worker is lost, and its objects with it. Returns true if it is; false if the wait "
      + "ends first. 'worker' is its number, with which the ids of its objects begin.", reads = true)
  Future<Boolean> lost(long worker, Wait wait);

  @Operation(value = "Returns what the attached workers offer, and what each of them does now.", reads = true)
  Future<OfferedCode> offered();

  @Operation(value = "Attaches a worker, until the session of this call ends. The worker chooses its id, a secret of "
      + "16 to 255 characters: whoever knows it can take the worker's calls. 'name' is what others see. 'functions' "
      + "are names for call, 'classes' are names for make, and 'code' says whether the worker accepts functions by "
      + "value. Returns the worker's number.", grows = true)
  Future<Long> attach(String worker, String name, @Default("[]") List<String> functions,
      @Default("{}") Map<String, HostedClass> classes, @Default("false") boolean code);

  @Operation("Lets a worker leave: it gets no more calls, and its objects are gone for everybody. Waits until it has "
      + "answered the calls that it runs. Returns true then; false if the wait ends first. Fails with ObjectGone if "
      + "the worker is not attached.")
  Future<Boolean> leave(String worker, Wait wait);

  @Operation("Hands in the answers of earlier calls, and takes up to 'most' new ones. Waits until there is one; "
      + "returns none if the wait ends first. A call that was taken belongs to the session that took it: if that ends, "
      + "the call is lost. Answers of calls that nobody waits for any more are ignored. With most = 0 it returns only "
      + "news: forget_object and cancel_task. With 'thread' it returns only what concerns objects whose id begins with "
      + "this name and a '/', and nobody else gets that: so an object can have a thread of its own. An answer with "
      + "'lacks' declines a call that has not begun: it waits for another worker. Fails with ObjectGone if the worker "
      + "is not attached.")
  Future<List<WorkerTask<V>>> take(String worker, @Default("[]") List<TaskAnswer<V>> done, @Default("1") int most,
      Wait wait, @Default("\"\"") String thread);

  @Operation(value = "Lets an attached worker run the actors of a type, and makes the type known to all hosts. Hosts "
      + "use only the pool 'workers' for their actors. 'described' may have 'rules', {handles_refusals, "
      + "time_limit_ms, internal, tasks, changes_to, state}; those of the latest offer count, with the internal "
      + "methods and tasks of all attached workers. Fails with ObjectGone if the worker is not attached.", grows = true)
  Future<Void> offerActor(String type, String worker, HostedClass described);

  @Operation(value = "For hosts: has a worker run a method of an actor with this state, and returns what it wants to "
      + "change. Stores nothing. With 'waits', it waits while no worker offers the type. A turn with 'task' is an "
      + "attempt of a task of that actor.", grows = true)
  Future<ActorOutcome<V>> act(ActorTurn turn, @Default("[]") List<V> args, @Default("{}") Map<String, V> named,
      @Default("true") boolean waits);

  @Operation(value = "For hosts: waits until no worker runs the latest method of an actor, also one that nobody waits "
      + "for any more. Returns null then; the name of the worker if the wait ends first.", reads = true)
  Future<Optional<String>> actorWorker(String type, String key, Wait wait);

  @Operation(value = "Hands in all messages of the method of an actor that this session has taken, before its answer. "
      + "A user needs the permission for each of them. Fails with Cancelled if nobody waits for the method. With task "
      + "= 0, they are those of all answers in this session's next take, in their order.",
      grows = true)
  Future<Void> actorSends(String worker, long task, List<ObjectCall> messages);

  @Operation("Calls an operation that only reads, for the method of an actor that this session has taken. Returns its "
      + "result or its error. A user needs the permission for it. Fails with Cancelled if nobody waits for the method.")
  Future<ActorReply> actorAsks(String worker, long task, ObjectCall question);

  @Operation("Returns the remembered schemas of a type of actors that this worker offers, the oldest first, or the "
      + "error. A user needs only the permission for take.")
  Future<ActorReply> actorSchemas(String worker, String type);

  @Operation("Reads a page of the entries of the actor whose method this session has taken. Returns the page or the "
      + "error. A user needs only the permission for take. Fails with Cancelled if nobody waits for the method.")
  Future<ActorReply> actorEntries(String worker, long task, Map<String, V> range);

  @Operation("Hands in progress reports for the attempt of a task that this worker runs, before its answer. Each is "
      + "[method, arguments] for the task's actor. 'first' is how many came before, so the call can be repeated. Does "
      + "nothing if nobody waits for the attempt. A user needs only the permission for take.")
  Future<Void> taskReports(String worker, long task, long first, List<V> reports);
}
