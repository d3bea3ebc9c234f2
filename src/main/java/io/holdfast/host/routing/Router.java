package io.holdfast.host.routing;

import io.holdfast.access.Principal;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObject;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.Missing;
import io.holdfast.host.objects.OnDemandObjects;
import io.holdfast.host.objects.Routes;
import io.holdfast.host.session.Connections;
import io.holdfast.host.session.Ledger;
import io.holdfast.host.session.Ledgers;
import io.holdfast.host.session.Session;
import io.holdfast.model.BatchedCall;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.Author;
import io.holdfast.model.call.CommonNames;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.model.call.Sender;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectVerticle;
import io.holdfast.object.loop.HandoffBatch;
import io.holdfast.object.transaction.AnswerStore;
import io.holdfast.object.transaction.BatchRun;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Sends every call of every entrance to the place where it runs: the host itself, an object of this JVM, or another
 * node. Thread-safe. The answer may come on any thread.
 */
@ApiStatus.Internal
public final class Router implements Routes {
  final OnDemandObjects extension;
  private final LocalObjects objects;
  private final Directory directory;
  private final ObjectService host;
  private final HostService operations;
  private final HostCall trusted;
  private final HostCall hostAlone; // for other nodes
  private final Connections sessions;
  private final Ledgers ledgers;
  private final AccessFilter accessFilter;
  private final InnerRoutes inner;
  private final AuditLog audit;
  private volatile boolean opened;
  private volatile boolean closed;
  private volatile boolean parksOutsideCalls;
  private final List<Call> parked = new ArrayList<>(); // guarded by itself

  public Router(LocalObjects objects, OnDemandObjects extension, Directory directory, ObjectService host,
      HostService operations, Connections sessions, Ledgers ledgers, AuditLog audit) {
    this.ledgers = ledgers;
    this.audit = audit;
    this.extension = extension;
    this.sessions = sessions;
    this.objects = objects;
    this.directory = directory;
    this.host = host;
    this.operations = operations;
    trusted = HostCall.trusted(directory, false);
    hostAlone = HostCall.trusted(directory, true);
    inner = new InnerRoutes(this, objects, directory, host, call -> route(call, trusted));
    accessFilter = new AccessFilter(this, objects, host, sessions, new CheckedCalls(this::call));
  }

  /**
   * Routes a call if the user may make it; otherwise the call fails with {@code Denied}. This is the only place where
   * permissions are checked, so every entrance for untrusted callers must use it.
   */
  public void call(Call call, Principal who) {
    if (parksOutsideCalls && call.origin() == null && parks(call)) {
      return;
    } else if (who == Principal.TRUSTED) {
      call(call);
      return;
    } else if (ChildCalls.include(call)) {
      call(ChildCalls.atParent(call), who);
      return;
    }
    audit.watch(call, who);
    noteAuthor(call, who);
    if (hasMisplacedKey(call)) {
      call.fail(IdempotencyKey.refusalOf(call));
    } else if (isBatch(call)) {
      atFirstObject(call, batch -> accessFilter.call(batch, who));
    } else {
      accessFilter.call(call, who);
    }
  }

  @Override
  public void call(Call call) {
    if (ChildCalls.include(call)) {
      call(ChildCalls.atParent(call));
      return;
    }
    audit.watch(call, Principal.TRUSTED);
    noteAuthor(call, Principal.TRUSTED);
    if (hasMisplacedKey(call)) {
      call.fail(IdempotencyKey.refusalOf(call));
    } else if (isBatch(call)) {
      atFirstObject(call, batch -> call(batch, trusted));
    } else {
      call(call, trusted);
    }
  }

  /** Only calls that can change an actor or have an idempotency key need it, so the others do not pay for this. */
  private void noteAuthor(Call call, Principal who) {
    String name = call.target().name();
    if (call.author() == null && (name.isEmpty() || name.indexOf('/') > 0 || call.idempotencyKey() != null
        || BatchRun.isOne(call) || host.modelOfRecipe(name) != null)) {
      Call.Source source = call.source();
      String session = source == null ? call.caller().session() : source.session();
      call.madeBy(new Author(Author.AuthorKind.CLIENT, who.name(),
          session != null ? sessions.nameOf(session) : source != null ? source.entrance() : ""));
    }
  }

  /** An object that takes no key refuses it itself. */
  private static boolean hasMisplacedKey(Call call) {
    return call.idempotencyKey() != null && call.target().name().isEmpty() && !isBatch(call);
  }

  private static boolean isBatch(Call call) {
    return call.target().name().isEmpty() && call.operation().equals("batch");
  }

  /** A batch over several objects is a call of the first of them, which remembers its answer. */
  private static void atFirstObject(Call call, Consumer<Call> next) {
    try {
      List<BatchedCall> calls = BatchRun.callsOf(call.arguments());
      List<CallTarget> targets = BatchRun.targetsOf(calls);
      if (targets.isEmpty()) {
        call.succeed(Value.list());
      } else if (targets.get(0).name().isEmpty()) {
        throw new BadArguments("a batch takes calls of objects, each with the name of its 'object'");
      } else {
        next.accept(inPlaceOf(call, call.data().asking(targets.get(0), BatchRun.OPERATION,
            BatchRun.arguments(calls))));
      }
    } catch (HoldfastException malformed) {
      call.fail(malformed);
    }
  }

  /** A call whose answer is that of the original. */
  static Call inPlaceOf(Call original, CallData data) {
    PromisedCall inner = PromisedCall.inPlaceOf(original, data);
    inner.answer().onSuccess(original::succeed).onFailure(e -> original.fail((HoldfastException) e));
    return inner;
  }

  /** Routes a user's call of the host itself. {@link HostService} checks the permission. */
  void callHost(Call call, Principal user, Session session) {
    call(call, new HostCall(call, user, session, false, directory));
  }

  private void call(Call call, HostCall asked) {
    sessions.enters(call);
    if (closed || !opened) { // before it is open, the journal may still bring the object back
      call.fail(new Unavailable(call + " did not run: this host " + (closed ? "has stopped, or is stopping"
          : "is starting; try again in a moment")));
    } else if (call.caller().session() != null && partitionOf(call) > 0) { // which trusts this node to know the session
      ledgers.own().admit(call, () -> routeOnce(call, asked));
    } else {
      routeOnce(call, asked);
    }
  }

  private int partitionOf(Call call) {
    return directory.layout().partitionOf(call.target().name());
  }

  private void routeOnce(Call call, HostCall asked) {
    if (call.caller().repeatable() && changesNames(call)) {
      callOnce(call, asked);
    } else {
      route(call, asked);
    }
  }

  private static boolean changesNames(Call call) {
    return call.operation().equals("drop") || call.operation().equals("create") && call.target().name().isEmpty();
  }

  /** No object can remember the calls that make or drop it, so the session remembers them. */
  private void callOnce(Call call, HostCall asked) {
    Session session = sessions.borrowFor(call);
    if (session == null) {
      route(call, asked); // is refused there
      return;
    }
    Future<Value> answer;
    try {
      answer = session.once(call, first -> route(first, asked));
    } catch (HoldfastException refused) {
      call.fail(refused);
      return;
    }
    answer.onSuccess(result -> {
      if (result instanceof DictValue created && created.get("name") instanceof StringValue name
          && Names.isAnonymous(name.value())) {
        session.made(name.value());
      }
      call.succeed(result);
    }).onFailure(e -> call.fail(Call.errorOf(e)));
  }

  private void route(Call call, HostCall asked) {
    if (call.origin() != null && inner.takes(call)) {
      return;
    } else if (!directory.holdsBack(call) && !callHere(call, asked)) {
      String name = call.target().name();
      objects.whenGone(name).onSuccess(gone -> directory.call(call))
          .onFailure(e -> call.fail(Missing.of(call.target(), e)));
    }
  }

  @Override
  public boolean callHere(Call call) {
    if (closed) {
      call.fail(new Unavailable(call + " did not run: node " + directory.nodeId() + " is stopping"));
    } else if (call.caller().repeatable() && changesNames(call) && directory.decides() && partitionOf(call) == 0) {
      callOnce(call, hostAlone);
    } else {
      return callHere(call, hostAlone);
    }
    return true;
  }

  private boolean callHere(Call call, HostCall asked) {
    if (answersRepeatedDrop(call)) {
      return true;
    }
    String name = call.target().name();
    if (BatchRun.isOne(call)) {
      call.reachOthersBy(inner);
      HandoffBatch.handOver(); // or the batch could reach its further objects before the calls that came ahead of it
    }
    ObjectVerticle running = objects.running(name);
    if (running != null) {
      if (running.lasts() && !directory.tryTake(call)) {
        return false;
      }
      running.sessions().admit(call, () -> dispatch(call, running));
      return true;
    }
    if (name.isEmpty()) {
      operations.run(asked.of(call));
      return true;
    }
    LocalObject beingMade = objects.entry(name);
    if (beingMade == null) {
      return host.recipeObjects.makeNow(name) ? callHere(call, asked) : extension.call(call);
    } else if (beingMade.lasts && !directory.tryTake(call)) {
      return false;
    }
    host.madeForCall(beingMade, call.deadlineMs())
        .onSuccess(made -> made.sessions().admit(call, () -> dispatch(call, made)))
        .onFailure(e -> call.fail(HoldfastException.ofCallNotMade(e)));
    return true;
  }

  /** Only the partition of an object has the record of the call that has dropped it. */
  private boolean answersRepeatedDrop(Call call) {
    Ledger ledger = call.caller().repeatable() && call.operation().equals("drop")
        ? ledgers.of(partitionOf(call)).orElse(null) : null;
    boolean isRepeated = ledger != null && ledger.hasDropped(call.caller()) && directory.tryTake(call);
    if (isRepeated) {
      ledger.whenDropIsKept(call.caller()).compose(kept -> objects.whenGone(call.target().name()))
          .onSuccess(durable -> call.succeed(Value.none())).onFailure(e -> call.fail(Call.errorOf(e)));
    }
    return isRepeated;
  }

  private void dispatch(Call call, ObjectVerticle object) {
    if (object.lasts() && extension.refusesAsStale(call)) {
      return;
    }
    try {
      if (call.sender() instanceof Sender.OtherOutbox) { // an earlier object of this name may have had it
        object.sessions().requireUndelivered(call);
      }
    } catch (HoldfastException refused) {
      call.fail(refused);
      return;
    }
    object.dispatch(call);
  }

  @Override
  public Future<Value> read(CallData question) {
    return host.find(question.target().name()).compose(found -> {
      ObjectVerticle running = objects.running(found.name());
      TypeModel own = running == null ? null : running.runtime().type().model();
      // A durable object has no operations between two instances, as after a transaction was taken back.
      TypeModel model = own == null || own.operations().isEmpty() ? host.model(found) : own;
      OperationModel operation = model == null ? null : CommonNames.ownOperation(model, question);
      operation = operation != null ? operation : ObjectOperations.MODEL.find(question.operation());
      operation = operation != null || model == null ? operation : model.operation(question.operation());
      if (operation == null || !operation.reads()) {
        throw Routes.refusalOfRead(question);
      }
      PromisedCall call = new PromisedCall(question.withIncarnation(found.incarnation()));
      call(call);
      return call.answer();
    });
  }

  /** The type of the object or actor with this name; null if it is not known here. */
  TypeModel typeOf(String name) {
    LocalObject entry = objects.entry(name);
    ObjectVerticle object = entry == null ? null : entry.verticle;
    String actor = entry == null ? ActorNames.type(name) : null;
    return object != null ? object.runtime().type().model() : actor == null ? null : extension.classes().model(actor);
  }

  /** Null if the answers would outlive the object, or this host runs no actors. */
  AnswerStore answersOf(ObjectVerticle object) {
    String name = object.runtime().name();
    return !object.lasts() && objects.services().journal().durable() ? null
        : extension.tableOf(directory.layout().partitionOf(name)).map(table -> table.answersOf(name)).orElse(null);
  }

  /** Starts to accept calls, after the journal was read. */
  public void open() {
    opened = true;
  }

  /**
   * From now on, what listeners bring for the Java actors here waits for the stop, after which its clients repeat it.
   * The application stops meanwhile, and may close what these actors use. The calls of running operations pass.
   */
  public void parkOutsideCalls() {
    parksOutsideCalls = true;
  }

  private boolean parks(Call call) {
    String name = call.target().name();
    String type = ActorNames.type(name);
    boolean runsHere = type != null && directory.decides(name) && extension.classes().deployed().containsKey(type);
    synchronized (parked) {
      return runsHere && !closed && parked.add(call);
    }
  }

  public void close() {
    synchronized (parked) {
      closed = true;
      parked.forEach(call -> call.fail(new Unavailable(call + " did not run: this host has stopped, or is stopping")));
      parked.clear();
    }
    audit.endPeriod();
  }

  @Override
  public boolean isOpen() {
    return opened;
  }

  @Override
  public boolean isClosed() {
    return closed;
  }
}
