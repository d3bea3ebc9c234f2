package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.kit.HostPerTest;
import io.holdfast.kit.LogLines;
import io.holdfast.overview.Losses;
import io.holdfast.testing.DurableKit;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@code close()} sends is sent once, and what it only tidies up stays stored. */
class ClosingBuffersTest extends HostPerTest {
  private final List<String> sent = new CopyOnWriteArrayList<>();

  public abstract static class Outbox implements AutoCloseable {
    final List<String> lines = new ArrayList<>();
    Consumer<String> out = line -> { };
    boolean isClosed;

    public void add(String line) {
      lines.add(line);
    }

    public int size() {
      return isClosed ? -1 : lines.size();
    }

    @Override
    public abstract void close();
  }

  public static class Flushing extends Outbox {
    @Override
    public void close() {
      isClosed = true;
      flush();
    }

    private void flush() {
      lines.forEach(out);
      lines.clear();
    }
  }

  public static class Polling extends Outbox {
    private final Deque<String> queue = new ArrayDeque<>();

    @Override
    public void close() {
      while (!queue.isEmpty()) {
        out.accept(queue.poll());
      }
    }
  }

  public static class Counting extends Outbox {
    private int flushed;

    @Override
    public void close() {
      for (; flushed < lines.size(); flushed++) {
        out.accept(lines.get(flushed));
      }
    }
  }

  public static class Delegating extends Outbox {
    private final Flushing inner = new Flushing();

    @Override
    public void close() {
      inner.close();
    }
  }

  public static class Tidying extends Outbox {
    @Override
    public void close() {
      if (!isClosed) {
        isClosed = true;
        lines.clear();
      }
    }
  }

  interface Audit {
    void flush();
  }

  public static class Auditing extends Outbox {
    private Audit audit;

    @Override
    public void close() {
      audit.flush();
    }
  }

  static class Repository {
    final List<String> rows = new ArrayList<>();

    void close() {
      rows.clear();
    }
  }

  public static class Shop implements AutoCloseable {
    private final Repository orders;

    Shop(Repository orders) {
      this.orders = orders;
    }

    public int place(String item) {
      orders.rows.add(item);
      return orders.rows.size();
    }

    @Override
    public void close() {
      orders.close();
    }
  }

  public static class Hiding extends Outbox {
    @Override
    public void close() {
      drain(lines, out);
    }
  }

  private static void drain(List<String> lines, Consumer<String> out) {
    lines.forEach(out);
    lines.clear();
  }

  private SharedVerticle outbox(Supplier<Outbox> factory) {
    return SharedVerticle.durable("outbox", Outbox.class, () -> {
      Outbox made = factory.get();
      made.out = sent::add;
      return made;
    }, "add", "size").without("out");
  }

  private void assertRefused(SharedVerticle verticle, String advice) {
    assertThat(failureOf(vertx.deployVerticle(verticle))).hasMessageContainingAll("close()", advice);
  }

  @Test
  void aBufferThatCloseFlushesIsRefusedUntilItIsDeclared() {
    assertRefused(outbox(Flushing::new), "flushing(\"lines\").without(\"isClosed\")");
    assertRefused(outbox(Flushing::new).storing("lines").without("isClosed"), "flushing(\"lines\")");
    assertRefused(outbox(Flushing::new).flushing("lines"), "without(\"isClosed\")");
    assertRefused(outbox(Polling::new), "flushing(\"queue\")");
    assertRefused(outbox(Counting::new), "flushing(\"flushed\")");
    assertRefused(outbox(Delegating::new), "flushing(\"inner\")");
    assertRefused(outbox(Auditing::new), "flushing(\"audit\")");
    assertThatThrownBy(DurableKit.of(own -> SharedVerticle.durable("outbox", Flushing.class, Flushing::new)
        .without("out")).call("add", "a")::verify).hasMessageContainingAll("close()", "flushing(");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aDeclaredBufferIsSentOnce(ThreadingModel model) {
    SharedVerticle verticle = outbox(Flushing::new).flushing("lines").without("isClosed");
    for (String line : List.of("a", "b")) {
      String id = await(vertx.deployVerticle(verticle, new DeploymentOptions().setThreadingModel(model)));
      assertThat(await(objects.call("outbox", "size"))).isEqualTo(Value.of(0));
      await(objects.call("outbox", "add", line));
      failureOf(objects.call("outbox", "add", "x".repeat(1 << 20))); // its instance is replaced
      assertThat(await(objects.call("outbox", "size"))).isEqualTo(Value.of(1));
      await(vertx.undeploy(id));
    }
    assertThat(sent).containsExactly("a", "b");
  }

  @Test
  void aCloseThatEmptiesFieldsLeavesTheStoredStateAlone() {
    String id = await(vertx.deployVerticle(outbox(Tidying::new)));
    await(objects.call("outbox", "add", "a"));
    await(vertx.undeploy(id));
    await(vertx.deployVerticle(outbox(Tidying::new)));
    assertThat(await(objects.call("outbox", "size"))).isEqualTo(Value.of(1));
  }

  private static SharedVerticle shop(Repository handed) {
    return SharedVerticle.durable("shop", Shop.class, () -> new Shop(handed)).storing("orders");
  }

  @Test
  void aHandedRepositoryThatCloseEmptiesKeepsItsData() {
    for (int orders = 1; orders <= 2; orders++) {
      String id = await(vertx.deployVerticle(shop(new Repository())));
      assertThat(await(objects.call("shop", "place", "tea"))).isEqualTo(Value.of(orders));
      await(vertx.undeploy(id));
    }
  }

  @Test
  void theKitAndTheOperatorHearOfAFlushThatTheCodeDoesNotShow() {
    assertThatThrownBy(DurableKit.of(own -> SharedVerticle.durable("outbox", Hiding.class, Hiding::new).without("out"))
        .call("add", "a")::verify).hasMessageContaining("close() has changed");
    try (LogLines losses = new LogLines(Losses.class).quiet()) {
      String id = await(vertx.deployVerticle(outbox(Hiding::new)));
      await(objects.call("outbox", "add", "a"));
      await(vertx.undeploy(id));
      until("the log has it", () -> losses.messages().stream().anyMatch(line -> line.contains("close() has changed")));
    }
  }
}
