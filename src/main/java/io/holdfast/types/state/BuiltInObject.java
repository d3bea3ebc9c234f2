package io.holdfast.types.state;

import io.holdfast.object.Clock;
import io.holdfast.object.KeptTimes;
import io.holdfast.object.SharedObject;
import io.holdfast.object.UnnamedReferences;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** An object of a built-in type: it can undo every fact, and parts of its state can end by themselves. */
@ApiStatus.Internal
public abstract class BuiltInObject<F> extends SharedObject<F> {
  public static final Future<Void> DONE = Future.succeededFuture();

  /** Whatever {@link #change} changes, it also adds here. */
  public final UndoLog undos = new UndoLog();
  private List<TimedState> lifetimes = List.of(); // few objects have any

  /** Changes the state as the fact says; see {@link SharedObject#apply}. */
  protected abstract void change(F fact);

  @Override
  protected final void apply(F fact) {
    change(fact);
    undos.end();
  }

  @Override
  protected final Runnable undo(F fact) {
    return undos.begin();
  }

  /**
   * Times that begin again, in full, when the object is restored.
   *
   * @param whenOver commits that these have ended, earliest first
   */
  protected final <K> Lifetimes<K> lifetimes(Consumer<List<K>> whenOver) {
    return add(new Lifetimes<>(this, whenOver));
  }

  /** As above, for times that protect a holder: they also wait until the holder can reach the object. */
  protected final <K> Lifetimes<K> leases(Consumer<List<K>> whenOver) {
    return add(new LeaseTimes<>(this, whenOver));
  }

  /**
   * Times that a user has asked for: they go on through restarts.
   *
   * @param name tells them from the object's other times in a snapshot, so it must stay the same
   */
  protected final <K> Lifetimes<K> keptLifetimes(String name, Class<K> keys, Consumer<List<K>> whenOver) {
    return kept(new DatedLifetimes<>(this, name, keys, whenOver));
  }

  /** As above, of any kind. */
  protected final <T extends TimedState & KeptTimes> T kept(T made) {
    keep(made);
    return add(made);
  }

  private <T extends TimedState> T add(T made) {
    List<TimedState> all = new ArrayList<>(lifetimes);
    all.add(made);
    lifetimes = List.copyOf(all);
    return made;
  }

  @Override
  protected final void begins() {
    lifetimes.forEach(TimedState::begin);
    begun();
  }

  /** The object serves from now on; see {@link SharedObject#begins}. */
  protected void begun() {
  }

  /** Called before every call, too: the timer may be late. */
  @Override
  public final void catchUp() {
    replaceFormerDefaults();
    for (TimedState each : lifetimes) {
      each.endOverdue();
    }
  }

  /** Replaces the options that an earlier version has stored as its defaults. Runs before every call and timer. */
  protected void replaceFormerDefaults() {
  }

  @Override
  protected final void closed() {
    lifetimes.forEach(TimedState::stop);
  }

  /** Returns a value that is about to become part of the state, unless {@link UnnamedReferences} forbids it. */
  protected final Value admitted(Value value) {
    if (isDurable()) {
      UnnamedReferences.refuseIn(value);
    }
    return value;
  }

  /** {@link #nowMs}, for {@link Lifetimes}. */
  public final long clockMs() {
    return nowMs();
  }

  /** {@link #servedMs}, for {@link Lifetimes}. */
  final long overMs() {
    return servedMs();
  }

  /** {@link #wallMs}, for {@link Lifetimes}. */
  public final long wallClockMs() {
    return wallMs();
  }

  /** {@link #isDurable}, for {@link Lifetimes}. */
  public final boolean outlivesHost() {
    return isDurable();
  }

  /** {@link #deferUntilReachable}, for {@link LeaseTimes}. */
  final boolean deferUntilClientsCome(Runnable turn) {
    return deferUntilReachable(turn);
  }

  /** {@link #after}, for {@link Lifetimes}. */
  final Clock.Timer timer(long delayMs, Runnable turn) {
    return after(delayMs, turn);
  }
}
