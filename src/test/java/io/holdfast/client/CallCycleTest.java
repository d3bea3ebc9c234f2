package io.holdfast.client;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.OnWorker;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A call that comes back to an object whose operation waits for it would wait for ever, and is refused at once. */
class CallCycleTest extends HostPerTest {
  /** Its methods call the objects on a path, one after another. */
  public static class Caller {
    private final SharedObjects objects;
    private final Promise<Value> later = Promise.promise();

    Caller(SharedObjects objects) {
      this.objects = objects;
    }

    public long salary() {
      return 1000;
    }

    /** Calls {@code follow} of the first with the rest, or {@code salary} of the last. */
    public Future<Value> follow(List<String> path) {
      return objects.call(path.get(0), path.size() == 1 ? "salary" : "follow",
          path.size() == 1 ? new Object[0] : new Object[] {path.subList(1, path.size())});
    }

    public Future<Value> followLater(List<String> path) {
      return Vertx.currentContext().owner().timer(1).compose(fired -> objects.call("other", "salary"))
          .compose(done -> follow(path));
    }

    /** Answers before the call comes back. */
    public String followWithoutWaiting(List<String> path) {
      follow(path).onComplete(later);
      return "asked";
    }

    /** Not an operation: the object would wait for itself. */
    Future<Value> outcome() {
      return later.future();
    }
  }

  /** Only one test calls it. The first call of a class begins late, because the files of the class are read. */
  public static final class Newcomer extends Caller {
    Newcomer(SharedObjects objects) {
      super(objects);
    }
  }

  @OnWorker
  public static final class Blocking {
    private final SharedObjects objects;

    Blocking(SharedObjects objects) {
      this.objects = objects;
    }

    public long salary() {
      return 1000;
    }

    public String follow(List<String> path) throws Exception {
      return objects.call(path.get(0), "follow", path.subList(1, path.size())).toCompletionStage().toCompletableFuture()
          .get(60, TimeUnit.SECONDS).toString();
    }
  }

  private void deploy(String... names) throws Exception {
    for (String name : names) {
      await(host.deployPlain(name, new Caller(objects)));
    }
  }

  private void assertRefused(Future<Value> call, String cycle) throws Exception {
    assertThat(failureOf(call)).isInstanceOf(Denied.class).hasMessageContaining("would wait for ever: " + cycle + ".");
  }

  @Test
  void anObjectThatCallsItselfThroughAnother() throws Exception {
    deploy("bob", "payroll", "tax");
    assertRefused(objects.call("bob", "follow", List.of("payroll", "bob")), "bob -> payroll -> bob");
    assertRefused(objects.call("bob", "follow", List.of("payroll", "tax", "payroll")), "payroll -> tax -> payroll");
    assertThat(await(objects.call("bob", "follow", List.of("payroll", "tax")))).isEqualTo(Value.of(1000));
  }

  @Test
  void anObjectThatCallsItself() throws Exception {
    deploy("bob");
    assertRefused(objects.call("bob", "follow", List.of("bob")), "bob -> bob");
    assertThat(await(objects.call("bob", "salary"))).isEqualTo(Value.of(1000)); // it goes on
  }

  @Test
  void aCallFromAContinuation() throws Exception {
    deploy("bob", "payroll", "other");
    assertRefused(objects.call("bob", "follow_later", List.of("payroll", "bob")), "bob -> payroll -> bob");
  }

  @Test
  void aClassThatBlocksOnAWorker() throws Exception {
    deploy("payroll");
    await(host.deployPlain("bob", new Blocking(objects)));
    assertThat(failureOf(objects.call("bob", "follow", List.of("payroll", "bob"))))
        .hasMessageContaining("bob -> payroll -> bob");
  }

  @Test
  void aCallThatNobodyWaitsForRunsWhenTheOperationIsOver() throws Exception {
    Caller bob = new Newcomer(objects);
    await(host.deployPlain("bob", bob));
    deploy("payroll");
    assertThat(await(objects.call("bob", "follow_without_waiting", List.of("payroll", "bob"))))
        .isEqualTo(Value.of("asked"));
    assertThat(await(bob.outcome())).isEqualTo(Value.of(1000));
  }
}
