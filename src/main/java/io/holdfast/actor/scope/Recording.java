package io.holdfast.actor.scope;

import io.holdfast.actor.scope.Recorder.Recorded;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.schema.Strictness;
import io.vertx.core.Future;
import java.io.Serializable;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Takes the functions of one operation that may be lambdas. A method reference is only read, and a strict class may
 * give nothing else. Any other function goes to a {@link Recorder}, and its effects are noticed: it looks like a
 * callback, but it runs at once, and a continuation may run once for each stand-in of its outcome.
 */
@ApiStatus.Internal
public final class Recording {
  private static final String RULE = "function given to send, remind, request, task, then or orElse has an effect of "
      + "its own, such as setState. It is not a callback: it runs at once, whatever the outcome will be, and only to "
      + "record one call. Move the effect out of the function, or into the operation that it calls";
  private static final String OF_TASK = "A lambda given to task gets null, 0 or false from its call, and only that "
      + "call is kept, so a branch on the result is lost. Write task(Bank.class, Bank::charge, a, b)";
  private static final String OF_CONTINUATION = "A lambda given to then runs at once, with null for the result, so a "
      + "branch on the result always goes the same way. Write then(Order::charged, a), and branch in that operation";
  /** Of each collection in the state, so that a large state slows no call. */
  private static final int SAMPLED_ITEMS = 16;

  private final Strictness ofClass;
  private Strictness running; // applies to the function that runs; null if none does
  private Object stateRead; // by that function; null if it has read none
  private int sample;
  private BadArguments refusal; // remembered, because the user's code may catch it

  Recording(Strictness ofClass) {
    this.ofClass = ofClass;
  }

  /** Returns the calls of a message or a reminder. */
  List<ObjectCall> calls(TypeModel type, String target, Consumer<?> function) {
    OperationModel operation = referredBy(type, function);
    return operation != null ? List.of(new Recorded(type, operation, null, null).to(target, ofClass))
        : once(() -> Recorder.calls(type, target, ofClass, Recorder.cast(function)));
  }

  public Recorded request(TypeModel type, Function<?, ?> function) {
    OperationModel operation = referredBy(type, function);
    if (operation != null) {
      return new Recorded(type, operation, null, null);
    }
    Object[] returned = new Object[1];
    Recorded made = once(() -> Recorder.one(type, "a request",
        proxy -> returned[0] = Recorder.<Function<Object, ?>>cast(function).apply(proxy)));
    if (returned[0] != made.returned()) {
      throw new BadArguments("the function of a request to " + type.name() + " must return the Future of its call as "
          + "it is; use the result in the operation that you give to then()");
    }
    return made;
  }

  public Recorded task(TypeModel type, Consumer<?> function) {
    OperationModel operation = referredBy(type, function);
    if (operation != null) {
      return new Recorded(type, operation, null, null);
    }
    Recorded made = once(() -> Recorder.one(type, "a task", Recorder.cast(function)));
    Class<?> result = made.operation().method().getReturnType();
    // The Future refuses each use. A function that is not serializable may be a reference from version 0.4.
    if (result != void.class && result != Future.class && function instanceof Serializable) {
      ofClass.warn(OF_TASK);
    }
    return made;
  }

  /** Returns the operation that a method reference means; null if the function must run to be recorded. */
  OperationModel referredBy(TypeModel type, Object function) {
    OperationModel operation = MethodRefs.find(type, function);
    if (operation == null && ofClass.isStrict()) {
      refusal = MethodRefs.refusalOf(type, function);
      throw refusal;
    }
    return operation;
  }

  /** Call this for a lambda whose only stand-in is null, so that no branch on the outcome could be noticed. */
  void noteUnseenOutcome() {
    ofClass.warn(OF_CONTINUATION);
  }

  /** Records a function that runs once. A correct program may have an effect there, such as counting an id. */
  <T> T once(Supplier<T> function) {
    return run(ofClass, function);
  }

  /** Records a function that runs for each of these stand-ins, and would repeat its effects. */
  <S, T> List<T> forEach(List<S> standIns, Function<S, T> function) {
    Strictness strictness = standIns.size() > 1 ? Strictness.ALWAYS : ofClass;
    return run(strictness, () -> standIns.stream().map(function).toList());
  }

  private <T> T run(Strictness strictness, Supplier<T> function) {
    Strictness outer = running;
    running = strictness;
    stateRead = null;
    try {
      T recorded = function.get();
      if (stateRead != null && sample != ObjectContents.sample(stateRead, SAMPLED_ITEMS)) {
        noteEffect();
      }
      requireNoRefusal();
      return recorded;
    } finally {
      running = outer;
      stateRead = null;
    }
  }

  /** The user's code gets the state, and could change one of its collections in place. */
  void noteRead(Object state) {
    if (running != null && stateRead == null) {
      stateRead = state;
      sample = ObjectContents.sample(state, SAMPLED_ITEMS);
    }
  }

  /** Call this before each effect. */
  public void noteEffect() {
    if (running != null) {
      running.refuseOrWarn("A " + RULE, () -> refusal = new BadArguments("a " + RULE));
    }
  }

  void requireNoRefusal() {
    if (refusal != null) {
      throw refusal;
    }
  }
}
