package io.holdfast.actor;

import io.holdfast.actor.ActorFact.MessageDelivered;
import io.holdfast.actor.ActorFact.MessageSent;
import io.holdfast.actor.ActorFact.ReminderEnded;
import io.holdfast.actor.ActorFact.ReminderSet;
import io.holdfast.actor.ActorFact.StateSet;
import io.holdfast.actor.Effects.Loaded;
import io.holdfast.actor.MessageRelay.Attempt;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.ActorNames;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateModel;
import io.holdfast.object.Failures;
import io.holdfast.object.ObjectType;
import io.holdfast.object.UserObject;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An actor as a shared object. It runs an operation of the user's {@link Actor}, and if that succeeds, commits its
 * {@link Effects} in the same turn as the answer. Without a {@link LoadedActor} it only takes the facts of a journal.
 */
final class ActorObject extends UserObject<ActorFact> implements AnyActor {
  /** The type under which the journal has all actors. Their own types are in their names. */
  static final ObjectType STORED = ObjectType.of(ActorObject.class);
  private static final Logger log = LoggerFactory.getLogger(ActorObject.class);
  private static final long LONGEST_ASK_MS = 30_000;
  /** About what the fencing token of a lock takes. */
  private static final int GUARD_BYTES = 64;
  private static final int LONGEST_ERROR = 500;
  /** A message may send beyond a full outbox. Otherwise two full outboxes could wait for each other for ever. */
  private static final int OUTBOXES_FOR_MESSAGES = 2;
  /** A handler of a refusal may send beyond that. Otherwise the refused message could never leave the outbox. */
  private static final int OUTBOXES_FOR_REFUSALS = 3;

  private final ActorData data = new ActorData();
  private LoadedActor home;
  private volatile Actor<?> actor; // null until it is needed, and after a failure, whose code may still run
  private InstanceFields fields; // of that instance
  private Loaded loaded; // null until it is needed, and after a failure, which may have changed the record
  private volatile Effects effects; // null unless the user's code runs; that may go on in another thread
  private WorkerTurn inWorker; // null unless an operation runs there
  private boolean handlesRefusal;
  private boolean isTriedAgain; // the operation that runs is a reminder's or a message's
  private Future<?> outcome; // of the operation that runs

  void runsIn(LoadedActor where) {
    home = where;
  }

  ActorData data() {
    return data;
  }

  ActorData.Summary summary() {
    return data.summary((long) GUARD_BYTES * guards());
  }

  // ---------------------------------------------------------------- an operation runs

  @Override
  protected Object perform(OperationModel operation, Arguments arguments) {
    outcome = null;
    ReminderSet due = running() instanceof ReminderCall reminder ? reminder.due() : null;
    if (due != null && data.reminders().get(due.name()) != due) {
      return Value.none(); // it was set anew or cancelled while its call was queued
    }
    if (running() instanceof Attempt attempt) {
      attempt.foundOperation();
    }
    isTriedAgain = due != null || runsMessage();
    begin();
    try {
      if (due != null) {
        effects.came(due, wallMs());
      }
      if (home.code().isInWorkers()) {
        inWorker = new WorkerTurn(home, running(), operation.name(), effects, origin());
        outcome = inWorker.run();
        return outcome;
      }
      outcome = Objects.requireNonNull((Future<?>) operation.run(actor, arguments),
          () -> home.code() + "." + operation.method().getName() + " has returned null; return a Future");
    } catch (Throwable failure) {
      outcome = Future.failedFuture(failure);
    }
    return outcome;
  }

  private boolean runsMessage() {
    return running() != null && Caller.isOfMessages(running().caller().session());
  }

  /** @throws HoldfastException if the class cannot be made, or cannot take the state */
  private void begin() {
    if (home.code().isInWorkers()) {
      effects = new Effects(data);
      return;
    }
    StateModel form = home.code().state();
    if (actor == null) {
      Actor<?> made = home.code().newInstance();
      made.belongTo(this);
      actor = made;
      fields = new InstanceFields(made, home.code()::newInstance);
    }
    Loaded state = loaded == null ? load(form) : loaded;
    loaded = null;
    effects = new Effects(data, form, state, actor::initial);
    fields.remember();
  }

  private Loaded load(StateModel form) {
    StateSet stored = data.state();
    Object[] state = new Object[1];
    if (stored == null) {
      state[0] = actor.initial();
      return new Loaded(state[0], form.write(() -> state[0]));
    }
    try {
      form.read(stored.version(), stored.state(), actor::upgrade, read -> state[0] = read);
      return new Loaded(state[0], form.write(() -> state[0]));
    } catch (HoldfastException unfit) {
      home.stateIsUnfit(unfit.getMessage());
      throw new Unavailable("'" + home.name() + "' cannot be used at this host: " + unfit.getMessage());
    }
  }

  @Override
  protected HoldfastException ran(OperationModel operation) {
    Effects wanted = effects;
    effects = null;
    inWorker = null;
    if (outcome == null) {
      return null;
    }
    HoldfastException failure = outcome.failed() ? Failures.of(outcome.cause()) : takeEffect(wanted, operation);
    outcome = null;
    if (failure != null) {
      actor = null;
    }
    if (failure != null && !(failure instanceof Unavailable) && running() instanceof ReminderCall reminder) {
      ReminderSet due = reminder.due();
      ReminderSet next = Effects.next(due, wallMs());
      handle(new ObjectCall(home.name(), due.op(), due.args()), failure,
          next == null ? new ReminderEnded(due.name()) : next);
    }
    return failure;
  }

  /** @return why nothing was committed; null if all was */
  private HoldfastException takeEffect(Effects wanted, OperationModel operation) {
    try {
      List<ActorFact> facts = wanted.facts();
      if (!home.code().isInWorkers()) {
        fields.requireUnchanged(operation.reads(), !facts.isEmpty() || outcome.result() != null);
        operation.requireResultArrives(outcome.result());
      }
      if (!facts.isEmpty()) {
        requireMayChange(operation);
        requireReceivable(operation);
        requireReadable(facts.get(0));
        if (operation.name().equals(WorkerTurn.REFUSED)) {
          wanted.requireRoomInOutbox(home.name(), OUTBOXES_FOR_REFUSALS);
        } else {
          wanted.requireRoomInOutbox(home.name(), runsMessage() ? OUTBOXES_FOR_MESSAGES : 1);
          home.requireRoom(() -> wanted.grows(facts));
        }
        commitAll(facts);
      }
      loaded = wanted.loaded();
      return null;
    } catch (HoldfastException refused) {
      return refused;
    }
  }

  private void requireMayChange(OperationModel operation) {
    if (running() instanceof AskCall) {
      throw AskCall.changes(running().data());
    } else if (operation.reads() && !(running() instanceof ReminderCall)) {
      throw new Failed("TypeError", running() + " is marked reads = true, but has changed or sent something, so it had "
          + "no effect; remove the mark");
    }
  }

  private void requireReceivable(OperationModel operation) {
    Value result;
    try {
      result = operation.resultValue(outcome.result());
    } catch (RuntimeException | StackOverflowError e) {
      throw new Failed("TypeError", operation.name() + " gave a result that has no value: " + e.getMessage()
          + ". The operation had no effect");
    }
    HoldfastException refusal = operation.answersWithData() || home.code().isInWorkers() ? running().refusalOf(result)
        : null;
    if (refusal != null) {
      throw refusal;
    }
  }

  private void commitAll(List<ActorFact> facts) {
    home.store();
    for (ActorFact fact : facts) {
      commit(fact instanceof MessageSent message ? home.send(message) : fact);
    }
    home.changed();
  }

  // ---------------------------------------------------------------- what became of a message

  /**
   * A target has answered a message. Call this in a turn.
   *
   * @param refusal null if the target has taken it
   * @return false if the class cannot be told of the refusal now. Then the message stays, to be delivered again
   */
  boolean delivered(MessageSent message, HoldfastException refusal) {
    if (refusal == null) {
      commitAll(List.of(new MessageDelivered(message.number(), Optional.empty())));
      return true;
    }
    return home.code() != null
        && handle(message.call(), refusal, new MessageDelivered(message.number(), Optional.of(shown(refusal))));
  }

  /** Lets the class handle a refusal. @param end is committed with what it does, and also if it fails */
  private boolean handle(ObjectCall call, HoldfastException refusal, ActorFact end) {
    if (call.op().equals(WorkerTurn.REFUSED)) {
      commitAll(List.of(end));
      reportUnhandled("'" + home.name() + "' " + WorkerTurn.unhandled(call, refusal));
      return true;
    } else if (home.code().isInWorkers()) {
      commitAll(List.of(end, WorkerTurn.refusal(home.name(), call, refusal)));
      return true;
    }
    try {
      begin();
    } catch (Throwable cannotRun) {
      return false;
    }
    commitAll(List.of(end));
    Effects wanted = effects;
    handlesRefusal = true;
    try {
      actor.refused(call, refusal);
      List<ActorFact> facts = wanted.facts();
      if (!facts.isEmpty()) {
        wanted.requireRoomInOutbox(home.name(), OUTBOXES_FOR_REFUSALS);
        commitAll(facts); // beyond a quota, too: it makes up for what was accepted before
      }
      loaded = wanted.loaded();
    } catch (Throwable thrown) { // other languages throw checked exceptions without declaring them
      String what = "'" + home.name() + "' has called " + call.object() + "." + call.op() + ", which failed: "
          + shown(refusal) + (thrown == refusal ? "" : ". Then its refused() failed: " + shown(Failures.of(thrown)));
      reportUnhandled(what);
    } finally {
      effects = null;
      handlesRefusal = false;
    }
    return true;
  }

  private void reportUnhandled(String what) {
    log.warn("{}. It is not tried again; override refused() in {} to handle it",
        what.replaceAll("\\p{Cntrl}", " "), home.code());
    home.failed(what);
  }

  static String shown(HoldfastException failure) {
    String text = failure.toString();
    return text.length() <= LONGEST_ERROR ? text : text.substring(0, LONGEST_ERROR) + "…";
  }

  // ---------------------------------------------------------------- what the user's class uses

  /** @throws IllegalStateException unless an operation runs in this instance */
  Effects effects(Actor<?> instance) {
    Effects now = effects;
    if (now == null || instance != actor) {
      throw new IllegalStateException("no operation of '" + home.name() + "' runs; use the state, messages and "
          + "reminders before the Future of the operation completes");
    }
    return now;
  }

  String key() {
    return home.key();
  }

  long wallClockMs() {
    return wallMs();
  }

  /**
   * A handler of a refusal runs only once, so its message waits for a class that is missing.
   *
   * @throws HoldfastException if no class of that type is deployed
   */
  String nameOf(Class<?> declaration, String key) {
    String name = ActorNames.of(declaration, key);
    return handlesRefusal ? name : home.requireClassOf(name, isTriedAgain);
  }

  /** The one call that the function makes of this actor. */
  @SuppressWarnings("unchecked") // else the function fails with a ClassCastException
  <T> ObjectCall ownCall(Consumer<T> function) {
    List<ObjectCall> calls = Recorder.calls((Class<T>) home.code().type().model().declaration(), home.name(), function);
    if (calls.size() > 1) {
      throw new BadArguments("a reminder calls one operation, not " + calls.size() + "; set one for each");
    }
    return calls.get(0);
  }

  Future<Value> ask(Actor<?> instance, String target, String operation, Arguments arguments) {
    effects(instance);
    if (handlesRefusal) {
      throw new IllegalStateException("refused() cannot wait for an answer; send this actor a message, and ask there");
    }
    return home.ask(new CallData(CallTarget.of(target), operation, arguments, Caller.anonymous(),
        nowMs() + LONGEST_ASK_MS, null, origin()));
  }

  // ---------------------------------------------------------------- SharedObject

  @Override
  protected void apply(ActorFact fact) {
    data.apply(fact);
  }

  @Override
  protected Stream<ActorFact> snapshot() {
    return data.snapshot();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    Map<Value, Value> reminders = new LinkedHashMap<>();
    data.reminders().forEach((name, reminder) -> reminders.put(Value.of(name), Value.of(reminder.atMs())));
    details.accept("key", Value.of(key()));
    details.accept("state_version", data.state() == null ? Value.none() : Value.of(data.state().version()));
    details.accept("reminders", new DictValue(reminders));
    details.accept("outbox", Value.of(data.outbox().size()));
  }

  @Override
  protected BadArguments takesNoBatch(String name) {
    return ActorTable.takesNoBatch(name);
  }

  @Override
  protected boolean keepsDeadlines() {
    return inWorker != null;
  }

  @Override
  protected void closed() {
    if (inWorker != null) {
      inWorker.cancel();
    }
  }

  /** A deleted actor is removed, and its next call makes another. */
  @Override
  protected boolean forgetsFactNumbers() {
    return true;
  }
}
