package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.kit.Closing;
import io.holdfast.kit.NotebookActor;
import io.holdfast.kit.SteppedJournal;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No kind of object can fill the queue of the log for the others. */
class FloodedLogTest {
  private static final int BYTES = 200_000;
  private static final int CALLS = 60; // together more than may wait
  private static final int SMALL_CALLS = 20;

  @Closing
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
  private final SteppedJournal journal = new SteppedJournal();
  private final Host host = await(Host.start(vertx, new HostOptions().setJournal(journal)));

  enum Flooded { DICT, QUEUE, LIST, BATCH, DURABLE, DURABLE_ON_A_WORKER, ACTOR }

  /** Each call replaces all of its state. */
  public static final class Page {
    private String text = "";

    public void write(String next) {
      text = next;
    }
  }

  private void create(Flooded kind) {
    Future<?> created = switch (kind) {
      case DICT -> host.create("dict", "large", DictValue.of());
      case QUEUE -> host.create("queue", "large", DictValue.of());
      case LIST -> host.create("list", "large", DictValue.of());
      case BATCH -> Future.all(host.create("counter", "first", DictValue.of()),
          host.create("dict", "large", DictValue.of()));
      case DURABLE -> vertx.deployVerticle(SharedVerticle.durable("large", Page.class, Page::new));
      case DURABLE_ON_A_WORKER -> vertx.deployVerticle(SharedVerticle.durable("large", Page.class, Page::new),
          new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER));
      case ACTOR -> vertx.deployVerticle(Actors.of(NotebookActor.class));
    };
    await(created);
  }

  private Future<Value> write(Flooded kind, int number) {
    String text = String.valueOf((char) ('a' + number % 26)).repeat(BYTES);
    return switch (kind) {
      case DICT -> call("large", "set", "key", text);
      case QUEUE -> call("large", "put", text);
      case LIST -> call("large", "append", text);
      case BATCH -> call("", "batch", List.of(Map.of("object", "first", "op", "add", "args", List.of(1)),
          Map.of("object", "large", "op", "set", "args", List.of("key", text))));
      case DURABLE, DURABLE_ON_A_WORKER -> call("large", "write", text);
      case ACTOR -> call("notebook/large", "write", 1, text);
    };
  }

  private Future<Value> call(String object, String operation, Object... arguments) {
    return TestCall.call(host, object, operation, arguments);
  }

  @ParameterizedTest
  @EnumSource
  void aFloodWaitsAndNobodyIsRefused(Flooded kind) {
    create(kind);
    await(host.create("counter", "small", DictValue.of()));
    await(write(kind, CALLS));
    await(call("small", "add", 1));
    journal.hold();
    List<Future<Value>> flood = IntStream.range(0, CALLS).mapToObj(number -> write(kind, number)).toList();
    until("the flood to begin", () -> journal.unkeptBytes() > BYTES);
    // Each of these needs the event loops once more, so the flood has every chance to go on.
    for (int i = 0; i < SMALL_CALLS; i++) {
      int before = journal.writers().size();
      call("small", "add", 1);
      until("the small call to run", () -> journal.refusal() != null
          || journal.writers().stream().skip(before).anyMatch("small"::equals));
      assertThat(journal.refusal()).isNull();
    }
    assertThat(journal.peakBytes()).isLessThan(3 * BYTES);
    journal.keepAll();
    await(Future.all(flood), "the flood");
    assertThat(await(call("small", "get"))).isEqualTo(Value.of(SMALL_CALLS + 1));
  }
}
