package io.holdfast.types.collection;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ObjectKit;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An unnamed object ends with its host, so a durable container must not seem to keep it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnnamedReferencesTest {
  @Closing
  private Vertx vertx;
  private Host host;
  private SharedObjects objects;
  private RefValue unnamed;
  private RefValue named;
  private int made;

  /** A call that stores a reference. */
  record Write(String type, String operation, Function<Value, List<?>> arguments) {
    @Override
    public String toString() {
      return type + "." + operation + arguments.apply(Value.of("REF"));
    }
  }

  @BeforeAll
  void start(@TempDir Path data) {
    vertx = Vertx.vertx();
    host = await(Host.start(vertx, new HostOptions().setData(data)));
    objects = await(SharedObjects.connect(vertx));
    unnamed = referenceTo(await(host.createOn(null, "list", DictValue.of())));
    named = referenceTo(await(host.create("list", "named", DictValue.of())));
  }

  private static RefValue referenceTo(Created object) {
    return new RefValue(object.name(), object.type(), object.incarnation());
  }

  static Stream<Write> writes() {
    return Stream.of(
        new Write("dict", "set", ref -> List.of("ann", ref)),
        new Write("dict", "set", ref -> List.of(ref, 1)),
        new Write("dict", "set", ref -> List.of("ann", Map.of("deep", List.of(Value.tuple(ref))))),
        new Write("dict", "put", ref -> List.of("ann", ref, 60_000)),
        new Write("dict", "put_if_absent", ref -> List.of("ann", ref)),
        new Write("dict", "put_many", ref -> List.of(Map.of("a", 1, "b", ref), 60_000)),
        new Write("dict", "update", ref -> List.of(Map.of("a", 1, "b", ref))),
        new Write("dict", "setdefault", ref -> List.of("ann", ref)),
        new Write("dict", "replace", ref -> List.of("old", ref)),
        new Write("dict", "at", ref -> List.of(List.of("old"), "append", List.of(ref))),
        new Write("dict", "batch", ref -> List.of(List.of(Map.of("op", "set", "args", List.of("a", 1)),
            Map.of("op", "set", "args", List.of("b", ref))))),
        new Write("list", "append", List::of),
        new Write("list", "extend", ref -> List.of(List.of(1, ref))),
        new Write("list", "insert", ref -> List.of(0, ref)),
        new Write("list", "set", ref -> List.of(0, ref)),
        new Write("list", "set_range", ref -> List.of(0, List.of(ref))),
        new Write("list", "at", ref -> List.of(List.of(0), "append", List.of(ref))),
        new Write("set", "add", List::of),
        new Write("set", "symmetric_difference_update", ref -> List.of(List.of("old", ref))),
        new Write("namespace", "set", ref -> List.of("cart", ref)),
        new Write("namespace", "set_many", ref -> List.of(Map.of("a", 1, "b", ref))),
        new Write("namespace", "setdefault", ref -> List.of("cart", ref)),
        new Write("value", "set", List::of),
        new Write("value", "get_and_set", List::of),
        new Write("value", "compare_and_set", ref -> List.of(0, ref)));
  }

  private String container(String type, String durability) {
    String name = await(host.create(type, "container" + ++made, DictValue.of("durability", durability))).name();
    switch (type) {
      case "dict" -> await(objects.call(name, "set", "old", List.of()));
      case "list" -> await(objects.call(name, "append", List.of()));
      case "set" -> await(objects.call(name, "add", "old"));
      default -> { }
    }
    return name;
  }

  private Future<Value> write(String container, Write write, Value reference) {
    return objects.call(container, write.operation, write.arguments.apply(reference).toArray());
  }

  private static void assertRefused(Future<?> call) {
    assertThat(failureOf(call)).isInstanceOf(BadArguments.class).hasMessageContainingAll("without a name", "restart");
  }

  @ParameterizedTest
  @MethodSource("writes")
  void onlyADurableContainerRefusesAndOnlyAnUnnamedObject(Write write) {
    String durable = container(write.type, "journal");
    Value before = await(objects.call(durable, "repr"));
    assertRefused(write(durable, write, unnamed));
    assertThat(await(objects.call(durable, "repr"))).isEqualTo(before);

    await(write(durable, write, named));
    await(write(container(write.type, "memory"), write, unnamed));
  }

  @Test
  void theChildOfANamedObjectHasNoNameEither() {
    assertRefused(objects.call(container("list", "journal"), "append", new RefValue("bank*" + "a".repeat(26), "x", 1)));
  }

  @Test
  void aDurableValueDoesNotBeginWithOne() {
    assertRefused(host.create("value", "cart", DictValue.of("value", unnamed)));
    assertThat(host.has("cart")).isFalse();
  }

  @Test
  void aStoredOneStillOpensAndCanBeRemoved() {
    ObjectType dict = ObjectType.of(DictObject.class);
    ObjectKit kit = ObjectKit.of(dict);
    kit.runtime().replay(List.of(dict.facts().encode(new DictFact.Stored(unnamed, unnamed))));
    assertThat(kit.callAnonymously("set", "ann", unnamed).failure()).isInstanceOf(BadArguments.class);
    assertThat(kit.callAnonymously("pop", unnamed).result()).isEqualTo(unnamed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"queue put", "topic publish"})
  void aMessageMayCarryOne(String call) {
    String[] words = call.split(" ");
    await(objects.call(container(words[0], "journal"), words[1], unnamed));
  }
}
