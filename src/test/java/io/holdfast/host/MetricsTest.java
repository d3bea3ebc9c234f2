package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.host.HostOperations.OperationStats;
import io.holdfast.host.HostOperations.Stats;
import io.holdfast.host.monitor.TypeMeter;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.model.Arguments;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.rmi.Remote;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private SharedObjects objects;

  public interface Drawer extends Remote {
    int count();
  }

  public static class Till {
    private int total;

    public int add(int amount) {
      return total += amount;
    }

    public void onSale(Runnable listener) {
      listener.run();
    }

    void removeListener(Runnable listener) {
      // it keeps none
    }

    public Drawer drawer() {
      return () -> 7;
    }
  }

  @BeforeEach
  void connect() {
    await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())));
    objects = await(SharedObjects.connect(vertx));
  }

  private Stats stats() {
    return await(objects.host().stats());
  }

  private Optional<OperationStats> of(String type, String operation) {
    return stats().operations().stream().filter(row -> row.type().equals(type) && row.operation().equals(operation))
        .findFirst();
  }

  @Test
  void callsAreCountedByTypeAndOperationOverAllObjects() {
    for (String name : new String[] {"a", "b"}) {
      SharedCounter counter = objects.counter(name);
      for (int i = 0; i < 100; i++) {
        await(counter.add(1));
      }
    }
    await(objects.call("a", "describe", Arguments.none()));
    OperationStats adds = of("counter", "add").orElseThrow();
    assertThat(adds.calls()).isEqualTo(200);
    assertThat(adds.timed()).isEqualTo(200 / 16);
    assertThat(adds.meanMicros()).isPositive();
    assertThat(adds.maxMicros()).isGreaterThanOrEqualTo(adds.meanMicros());
    assertThat(adds.failures().entries()).isEmpty();
    assertThat(of("counter", "describe").orElseThrow().calls()).isEqualTo(1);
    assertThat(of("counter", "drop")).isEmpty();
    assertThat(stats().operations().get(0).operation()).as("the most called first").isEqualTo("add");
  }

  @Test
  void failuresAreCountedByTheirError() {
    SharedQueue<Value> queue = objects.queue("jobs", Value.class);
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(() -> await(queue.get(Wait.none()))).isInstanceOf(Empty.class);
    }
    assertThat(of("queue", "get").orElseThrow().failures().get("Empty")).isEqualTo(Value.of(3));
  }

  @Test
  void operationsThatThereAreNotAreCountedAsOne() {
    await(objects.counter("a").add(1));
    for (int i = 0; i < 5; i++) {
      String operation = "thought_up_" + i;
      assertThatThrownBy(() -> await(objects.call("a", operation, Arguments.none())))
          .isInstanceOf(NoSuchOperation.class);
    }
    assertThat(of("counter", TypeMeter.OTHER).orElseThrow().calls()).isEqualTo(5);
    assertThat(stats().operations()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "durable", "singleton", "perKey"})
  void theMethodsOfAUsersClassHaveTheirNamesAndMadeUpOnesShareOne(String kind) {
    await(vertx.deployVerticle(switch (kind) {
      case "plain" -> SharedVerticle.ofPlain("till", new Till());
      case "durable" -> SharedVerticle.durable("till", Till.class, Till::new, "add");
      case "singleton" -> SharedVerticle.singleton("till", Till.class, Till::new);
      default -> SharedVerticle.perKey("till", Till.class, key -> new Till(), "add");
    }));
    String name = kind.equals("perKey") ? "till/1" : "till";
    await(objects.call(name, "add", 1));
    assertThatThrownBy(() -> await(objects.call(name, "add", "no number"))).isInstanceOf(BadArguments.class);
    callMadeUpOperations(name);

    assertThat(stats().operations()).extracting(OperationStats::operation, OperationStats::calls)
        .containsExactly(tuple(TypeMeter.OTHER, 5L), tuple("add", 2L));
    assertThat(of("till", "add").orElseThrow().failures().get("BadArguments")).isEqualTo(Value.of(1));
  }

  @Test
  void aMethodThatALaterDeploymentAddsHasItsName() {
    await(vertx.undeploy(await(vertx.deployVerticle(SharedVerticle.singleton("till", Till.class, Till::new, "add")))));
    await(vertx.deployVerticle(SharedVerticle.singleton("till", Till.class, Till::new)));
    await(objects.call("till", "drawer"));
    assertThat(of("till", "drawer")).isPresent();
  }

  @Test
  void theMethodsOfAllChildrenAreCountedByTheirNames() {
    await(vertx.deployVerticle(SharedVerticle.singleton("till", Till.class, Till::new)));
    String child = null;
    for (int i = 0; i < 3; i++) {
      child = ((RefValue) await(objects.call("till", "drawer"))).name();
      await(objects.call(child, "count"));
    }
    callMadeUpOperations(child);

    assertThat(stats().operations()).extracting(OperationStats::operation, OperationStats::calls)
        .containsExactly(tuple(TypeMeter.OTHER, 5L), tuple("child.count", 3L), tuple("drawer", 3L));
  }

  @Test
  void aClientThatListensCallsNothingThatIsMissing() {
    await(vertx.deployVerticle(SharedVerticle.durable("till", Till.class, Till::new, "onSale")
        .listenerRemoval(Till.class, "removeListener")));
    Promise<Void> heard = Promise.promise();
    await(objects.existing(Sales.class, "till").onSale(heard::complete));
    await(heard.future());
    assertThat(stats().operations()).extracting(OperationStats::operation).contains("on_sale", "$events")
        .doesNotContain(TypeMeter.OTHER);
  }

  interface Sales {
    Future<Void> onSale(Runnable listener);
  }

  private void callMadeUpOperations(String object) {
    for (int i = 0; i < 5; i++) {
      String operation = (i % 2 == 0 ? "thought_up_" : "$") + i;
      assertThatThrownBy(() -> await(objects.call(object, operation, Arguments.none())))
          .isInstanceOf(NoSuchOperation.class);
    }
  }

  @Test
  void callsThatWaitAreCountedWhileTheyDo() {
    SharedQueue<Value> queue = objects.queue("jobs", Value.class);
    Future<Value> one = queue.get(Wait.forever());
    Future<Value> other = queue.get(Wait.forever());
    await(queue.size());
    assertThat(of("queue", "get").orElseThrow().parked()).isEqualTo(2);
    await(queue.put(Value.of(1), Wait.none()));
    await(one);
    assertThat(of("queue", "get").orElseThrow().parked()).isEqualTo(1);
    await(objects.call("jobs", "drop", Arguments.none()));
    assertThatThrownBy(() -> await(other)).hasMessageContaining("dropped");
    assertThat(of("queue", "get").orElseThrow().parked()).isZero();
  }

  @Test
  void objectsAreCountedByTypeWhileTheyAreThere() {
    await(objects.counter("a").get());
    await(objects.counter("b").get());
    assertThat(stats().objects().get("counter")).isEqualTo(Value.of(2));
    assertThat(stats().sessions()).isEqualTo(1);
    await(objects.call("a", "drop", Arguments.none()));
    assertThat(stats().objects().get("counter")).isEqualTo(Value.of(1));
  }
}
