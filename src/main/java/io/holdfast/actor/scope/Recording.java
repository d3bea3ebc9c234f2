package io.holdfast.actor.scope;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.ObjectContents;
import io.holdfast.model.Strictness;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Notices effects inside the functions that one operation gives to a {@link Recorder}. Such a function looks like a
 * callback, but it runs at once, and a continuation may run once for each stand-in of its outcome.
 */
@ApiStatus.Internal
public final class Recording {
  private static final String RULE = "function given to send, remind, request, task, then or orElse has an effect of "
      + "its own, such as setState. It is not a callback: it runs at once, whatever the outcome will be, and only to "
      + "record one call. Move the effect out of the function, or into the operation that it calls";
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

  /** Records a function that runs once. A correct program may have an effect there, such as counting an id. */
  public <T> T once(Supplier<T> function) {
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
