package io.holdfast.types.coordination;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Default;
import io.holdfast.model.Wait;
import io.holdfast.object.WaitLine;
import io.holdfast.overview.Use;
import io.holdfast.types.SharedLatch;
import io.holdfast.types.state.BuiltInObject;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

@ApiStatus.Internal
public final class LatchObject extends BuiltInObject<LatchObject.LatchFact> implements SharedLatch {
  sealed interface LatchFact permits CountedDown {
  }

  /** The count went down by this number. */
  record CountedDown(long n) implements LatchFact {
  }

  private final long initial;
  private long left;
  private final WaitLine waiting = openWhile(() -> left == 0);

  LatchObject(@Default("1") long count) {
    if (count < 0) {
      throw new Failed("ValueError", "count must be 0 or more, not " + count);
    }
    initial = count;
    left = count;
  }

  @Override
  public Future<Long> countDown(long n) {
    if (n < 1) {
      throw new Failed("ValueError", "n must be 1 or more, not " + n);
    }
    if (left > 0) {
      commit(new CountedDown(Math.min(n, left)));
    }
    return Future.succeededFuture(left);
  }

  @Override
  public Future<Long> count() {
    return Future.succeededFuture(left);
  }

  @Override
  public Future<Boolean> await(Wait wait) {
    return waiting.enterOr(wait, () -> false, () -> true);
  }

  @Override
  protected Use use() {
    return new Use.Meeting(left, initial, initial - left);
  }

  @Override
  protected void change(LatchFact fact) {
    long before = left;
    undos.add(() -> left = before);
    left -= ((CountedDown) fact).n();
  }

  @Override
  protected Stream<LatchFact> snapshot() {
    return left == initial ? Stream.empty() : Stream.of(new CountedDown(initial - left));
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("count", Value.of(left));
  }
}
