package io.holdfast.model.binding;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.KeptHost;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerClass;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.TestHost;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.binding.HugeResults.HugeKind;
import io.holdfast.model.binding.HugeResults.Offshoot;
import io.holdfast.object.SharedObject;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Flux;

/** Tries each kind of huge result in each place. The limit assumes a tiny heap here, which makes that cheap. */
@Isolated
@Timeout(120)
class ResultLimitTest extends HostPerClass {
  private SharedObjects objects;
  private KeptHost kept;
  private SharedObjects stored;

  @SharedType("fountain")
  public interface Fountain {
    @Operation("Returns too much.")
    Future<Object> values(HugeKind kind);

    @Operation("Returns too much.")
    Future<HugeResults.Crate> inBean(HugeKind kind);

    @Operation("Returns too much.")
    Future<WithHiddenView> hidden();
  }

  interface Flowing extends Fountain {
    @Override
    default Future<Object> values(HugeKind kind) {
      return new HugeResults().later(kind);
    }

    @Override
    default Future<HugeResults.Crate> inBean(HugeKind kind) {
      return Future.succeededFuture(new HugeResults().inBean(kind));
    }

    @Override
    default Future<WithHiddenView> hidden() {
      return Future.succeededFuture(new WithHiddenView());
    }
  }

  static class WithHiddenView {
    public int count = 1;
    final transient Object view = HugeKind.DOUBLING_LISTS.maker.get();
  }

  record Drop(int count) { }

  static class FountainActor extends Actor<Drop> implements Fountain, Flowing {
    @Override
    protected Drop initial() {
      return new Drop(0);
    }

    @Override
    public Future<Object> values(HugeKind kind) {
      setState(new Drop(1));
      return Flowing.super.values(kind);
    }
  }

  static class FountainObject extends SharedObject<FountainObject.Fact> implements Fountain, Flowing {
    sealed interface Fact { }

    record Flowed() implements Fact { }

    @Override
    protected void apply(Fact fact) {
    }

    @Override
    protected Stream<Fact> snapshot() {
      return Stream.empty();
    }
  }

  interface HugeView {
    Future<Offshoot> child();

    Future<Void> tell(HugeKind kind, Consumer<Object> listener);
  }

  @BeforeAll
  void deploy(@TempDir Path data) {
    ResultLimit.heapBytes = 1 << 20;
    objects = await(SharedObjects.connect(vertx()));
    await(vertx().deployVerticle(SharedVerticle.ofPlain("plain", new HugeResults())));
    await(vertx().deployVerticle(SharedVerticle.of("declared", FountainObject.class, FountainObject::new)));
    await(host().create("pool", "workers", DictValue.of()));
    Workers workers = Workers.attach(objects);
    await(workers.offer("huge", HugeResults.class));
    await(workers.offer("make", (HugeKind kind) -> kind.maker.get()));
    await(objects.host().create("huge", Optional.of("hosted"), DictValue.of()));
    kept = KeptHost.start(data);
    await(kept.host().vertx().deployVerticle(Actors.of(FountainActor.class)));
    await(kept.host().vertx().deployVerticle(SharedVerticle.durable("durable", HugeResults.class, HugeResults::new)
        .without("NUMBERS").listenerRemoval(HugeResults.class, "removeListener")));
    stored = await(SharedObjects.connect(kept.host().vertx()));
  }

  @AfterAll
  void restoreTheLimit() {
    ResultLimit.heapBytes = Runtime.getRuntime().maxMemory();
    kept.close();
  }

  private static void assertTooLarge(Future<?> call, String outcome) {
    assertThatThrownBy(() -> await(call)).isInstanceOf(TooLarge.class).hasMessageContaining(outcome);
  }

  private static void assertFailed(Future<?> call, String type) {
    assertThatThrownBy(() -> await(call)).hasMessageContaining("has run")
        .isInstanceOfSatisfying(Failed.class, failed -> assertThat(failed.type()).isEqualTo(type));
  }

  private int runs() {
    return JavaValues.toJava(await(objects.call("plain", "runs")), int.class);
  }

  @ParameterizedTest
  @EnumSource
  void theMethodRunsOnceAndItsResultIsRefusedInAnyWrapper(HugeKind kind) {
    for (String wrapper : List.of("values", "iterable", "in_record", "in_annotated_record", "in_bean", "in_optional",
        "later")) {
      int before = runs();
      assertTooLarge(objects.call("plain", wrapper, kind), wrapper + " has run");
      assertThat(runs()).isEqualTo(before + 1);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSequenceFailsWithOverflowError(HugeKind kind) {
    for (String sequence : List.of("iterator", "stream", "later_stream", "publisher")) {
      assertFailed(objects.call("plain", sequence, kind), "OverflowError");
    }
  }

  @ParameterizedTest
  @EnumSource
  void everyKindOfObjectRefusesIt(HugeKind kind) {
    assertTooLarge(stored.call("durable", "values", kind), "has run");
    assertTooLarge(await(objects.existing(HugeView.class, "plain").child()).later(kind), "has run");
    assertTooLarge(objects.call("declared", "values", kind), "cannot be sent");
    assertTooLarge(stored.actor(Fountain.class, "a").values(kind), "had no effect");
    assertTooLarge(stored.actor(Fountain.class, "a").inBean(kind), "had no effect");
    assertThat(await(stored.state("fountain/a", Drop.class)).exists()).isFalse();
    assertFailed(objects.call("hosted", "values", kind), "TooLarge");
    assertFailed(objects.call("workers", "call", "make", List.of(kind)), "TooLarge");
  }

  @ParameterizedTest
  @EnumSource
  void anEventOrAFieldOfAnExceptionIsLeftOut(HugeKind kind) {
    Promise<Object> heard = Promise.promise();
    await(objects.existing(HugeView.class, "plain").tell(kind, heard::tryComplete));
    assertThat(await(heard.future())).isEqualTo("next");
    assertThatThrownBy(() -> await(objects.call("plain", "fail", kind))).isInstanceOfSatisfying(Failed.class,
        failed -> assertThat(failed.attributes()).isEqualTo(DictValue.of("code", 7)));
  }

  @Test
  void theCheckForLostDataGivesUpOnAHugeFieldThatIsNotSent() {
    assertThat(await(stored.actor(Fountain.class, "a").hidden()).count).isEqualTo(1);
  }

  @Test
  void aNestedSequenceIsNeverRead() {
    for (Object sequence : List.of(Stream.generate(() -> 1), Stream.generate(() -> 1).iterator())) {
      assertThatThrownBy(() -> JavaValues.toValue(Optional.of(sequence))).hasMessageContaining("use a List");
    }
    assertThatThrownBy(() -> JavaValues.toValue(Optional.of(Flux.just(1).repeat())))
        .hasMessageContaining("nobody subscribes");
  }

  @Test
  void textThatExistsAlreadyTakesNoRoom() {
    assertThat(((ListValue) await(objects.call("plain", "megabytes", 3))).items()).hasSize(3);
  }

  @Test
  void builtInTypesHaveNoSuchLimit() {
    await(host().create("list", "long", DictValue.of()));
    await(objects.call("long", "extend", new int[200_000]));
    assertThat(((ListValue) await(objects.call("long", "copy"))).items()).hasSize(200_000);
  }

  @LongTest
  @Test
  void aHostWithASmallHeapSurvivesAndServesADict(@TempDir Path data) throws IOException {
    String type = HugeResults.class.getName() + ",durability=memory";
    try (TestHost small = new TestHost(data, List.of("--declare", "prices=dict", "--deploy", "a=" + type, "--deploy",
        "b=" + type)).asProcess("-Xmx256m", "-XX:+ExitOnOutOfMemoryError").start()) {
      SharedObjects client = small.connect(vertx());
      for (HugeKind kind : HugeKind.values()) {
        assertTooLarge(client.call("a", "values", kind), "has run");
        await(client.call("prices", "update", Map.of("tea", kind)));
      }
      Stream.of("a", "b").map(name -> client.call(name, "iterable", HugeKind.ENDLESS_TEXTS)).toList()
          .forEach(call -> assertTooLarge(call, "has run"));
      assertFailed(client.call("a", "stream", HugeKind.ENDLESS_MAPS), "OverflowError");
      assertFailed(client.call("a", "bottomless"), "TypeError");
      assertThatThrownBy(() -> await(client.call("a", "fail", HugeKind.SHARED_BYTES))).isInstanceOf(Failed.class);
      assertThat(((ListValue) await(client.call("a", "numbers", 2_000_000))).items()).hasSize(2_000_000);
      assertTooLarge(client.call("a", "megabytes", 500), "has run");
      assertThat(PythonScript.run(PythonScript.assumeForClient(), Map.of("PYTHONPATH", "clients/python"),
          Path.of("src/test/resources/plain/huge_results.py"), small.at("bridge"), small.port("python"), TestHost.KEY))
          .containsExactly("refused", "refused");
      assertThat(await(client.call("prices", "get", "tea"))).isEqualTo(Value.of("shared_bytes"));
      await(client.close());
    }
  }
}
