package io.holdfast.types.coordination;

import io.holdfast.model.Wait;
import io.holdfast.object.WaitLine;
import io.holdfast.types.SharedEvent;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class EventObject extends BuiltInObject<EventObject.EventFact> implements SharedEvent {
  sealed interface EventFact permits Raised, Lowered {
  }

  record Raised() implements EventFact {
  }

  record Lowered() implements EventFact {
  }

  private boolean set;
  private final WaitLine waiting = openWhile(() -> set);

  @Override
  public Future<Void> set() {
    if (!set) {
      commit(new Raised()); // all who wait are served at the end of this turn, before anybody can clear
    }
    return DONE;
  }

  @Override
  public Future<Void> clear() {
    if (set) {
      commit(new Lowered());
    }
    return DONE;
  }

  @Override
  public Future<Boolean> isSet() {
    return Future.succeededFuture(set);
  }

  @Override
  public Future<Boolean> await(Wait wait) {
    return waiting.enterOr(wait, () -> false, () -> true);
  }

  @Override
  protected void change(EventFact fact) {
    boolean before = set;
    undos.add(() -> set = before);
    set = fact instanceof Raised;
  }

  @Override
  protected Stream<EventFact> snapshot() {
    return set ? Stream.of(new Raised()) : Stream.empty();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("set", Value.of(set));
  }
}
