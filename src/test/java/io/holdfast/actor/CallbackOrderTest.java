package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.KeptHost;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the callbacks of a returned Future change is stored, even if another thread has completed it very early. */
class CallbackOrderTest {
  @Closing
  private static KeptHost kept;

  public record Total(int count) {
  }

  interface Adding {
    Future<Integer> add();

    Future<Boolean> startsEarly();

    Future<Integer> stored();
  }

  @SharedType("eager")
  interface Eager extends Adding {
  }

  @SharedType("eager_with_entries")
  interface EagerWithEntries extends Adding {
  }

  abstract static class AddingActor extends Actor<Total> implements Adding {
    @Override
    protected Total initial() {
      return new Total(0);
    }

    @Override
    public Future<Integer> add() {
      return completedElsewhere(more -> setState(new Total(state().count() + more)));
    }

    @Override
    public Future<Boolean> startsEarly() {
      return blockingCodeStartsEarly();
    }

    @Override
    public Future<Integer> stored() {
      return Future.succeededFuture(state().count());
    }
  }

  static class EagerActor extends AddingActor implements Eager {
  }

  static class EagerActorWithEntries extends AddingActor implements EagerWithEntries {
    final Entries<Long, String> lines = entries("lines", Long.class, String.class);
  }

  @StateVersion(1)
  public static class EagerPlain implements StateForm<Total> {
    private int count;
    private int readByHost;

    public Future<Integer> add() {
      return completedElsewhere(more -> count += more);
    }

    public Future<Boolean> startsEarly() {
      return blockingCodeStartsEarly();
    }

    public int stored() {
      return readByHost;
    }

    @Override
    public Total state() {
      readByHost = count;
      return new Total(count);
    }

    @Override
    public void restore(Total state) {
      count = state.count();
    }
  }

  /** Returns a Future that is complete, while its callback still waits for the event loop. */
  private static Future<Integer> completedElsewhere(Consumer<Integer> callback) {
    CompletableFuture<Integer> work = new CompletableFuture<>();
    Future<Integer> result = Future.fromCompletionStage(work, Vertx.currentContext()).onSuccess(callback::accept);
    CompletableFuture.runAsync(() -> work.complete(1), task -> new Thread(task).start()).join();
    return result;
  }

  /** Stays in the operation until a worker has either run the code, or waits for the operation. */
  private static Future<Boolean> blockingCodeStartsEarly() {
    AtomicBoolean isReturning = new AtomicBoolean();
    Future<Boolean> result = Vertx.currentContext().owner().executeBlocking(() -> !isReturning.get(), false);
    while (!result.isComplete() && Thread.getAllStackTraces().values().stream().flatMap(Arrays::stream)
        .noneMatch(frame -> frame.getClassName().contains("CallbackOrder$"))) {
      Thread.yield();
    }
    isReturning.set(true);
    return result;
  }

  @BeforeAll
  static void start(@TempDir Path data) {
    kept = KeptHost.start(data);
    kept.host().vertx().deployVerticle(Actors.of(EagerActor.class, EagerActorWithEntries.class)).await();
    kept.host().vertx().deployVerticle(SharedVerticle.durable("plain", EagerPlain.class, EagerPlain::new)
        .without("CallbackOrderTest.kept")).await();
  }

  static List<String> objects() {
    return List.of("eager/1", "eager_with_entries/1", "plain");
  }

  @ParameterizedTest
  @MethodSource("objects")
  void aCallbackThatIsStillQueuedBelongsToItsOperation(String object) {
    kept.call(object, "add");
    assertThat(kept.call(object, "stored")).isEqualTo(Value.of(1));
  }

  @ParameterizedTest
  @MethodSource("objects")
  void blockingCodeCannotCompleteItsFutureBeforeTheHostListens(String object) {
    assertThat(kept.call(object, "starts_early")).isEqualTo(Value.of(false));
  }
}
