package io.holdfast.testing;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.host.Host;
import io.holdfast.host.HostInside;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.LongTest;
import io.holdfast.object.instance.Recipe;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Classes have the same answers and fields when they are restored after every call, also in a new JVM. */
@LongTest
class RestoredClassesTest {
  @Test
  void noneDiffers() {
    assertThat(ForeignClasses.ofLibraries()).hasSizeGreaterThanOrEqualTo(40);
    List<DurableKit> all = Stream.of(ForeignClasses.ofJdk(), ForeignClasses.ofLibraries(),
        ForeignClasses.withIdentityKeys(), HardClasses.withLibraryFields(), HardClasses.withTimersAndExecutors(),
        allPerKey())
        .flatMap(List::stream).toList();
    assertThat(DurableKit.verifyAll(all)).as("a warning counts as a difference").isEmpty();
  }

  /** The same class and calls with an object for each key. Other methods may take listeners, so it hides them. */
  private static DurableKit perKey(DurableKit durable, String name) {
    DurableKit.Deployment deployment = durable.script().deployment();
    List<ScriptedCall> calls = durable.script().calls(new Comparison(null, deployment).model());
    String[] exposed = calls.stream().map(ScriptedCall::method).distinct().toArray(String[]::new);
    DurableKit kit = DurableKit.of(vertx -> {
      Recipe recipe = deployment.on(vertx).recipe().orElseThrow();
      SharedVerticle verticle = ForeignClasses.declared(perKey(name, recipe.type(), recipe.factory(), exposed));
      JavaType typed = recipe.typed();
      return typed == null ? verticle
          : verticle.typeArguments(typed.getRawClass(), typed.getBindings().getTypeParameters().toArray(Type[]::new));
    });
    calls.forEach(call -> kit.call(call.method(), call.values().toArray()));
    return kit;
  }

  private static <T> SharedVerticle perKey(String name, Class<T> type, Supplier<?> factory, String[] exposed) {
    return SharedVerticle.perKey(name, type, key -> type.cast(factory.get()), exposed);
  }

  private static List<DurableKit> allPerKey() {
    List<DurableKit> durable = Stream.of(ForeignClasses.ofJdk(), ForeignClasses.ofLibraries(),
        ForeignClasses.withIdentityKeys(), HardClasses.withLibraryFields()).flatMap(List::stream).toList();
    return IntStream.range(0, durable.size()).mapToObj(i -> perKey(durable.get(i), durable.get(i).script().deployment()
        .on(null).recipe().orElseThrow().type().getSimpleName().toLowerCase(Locale.ROOT) + "_" + i)).toList();
  }

  /** The calls of one key, and what a local instance answers. */
  private record Key(String name, List<ScriptedCall> calls, List<KitAnswer> local) {
    void compare(SharedObjects objects, int index) {
      if (index >= calls.size()) {
        return;
      }
      ScriptedCall call = calls.get(index);
      KitAnswer expected = local.get(index);
      Future<Value> answer = objects.call(name, call.operation(), call.values().toArray());
      await(answer.otherwiseEmpty());
      if (expected.thrown() != null) {
        assertThat(answer.cause()).as("%s.%s", name, call).isInstanceOf(Failed.class)
            .hasMessageContaining(expected.text() == null ? "" : expected.text());
      } else {
        assertThat(answer.cause()).as("%s.%s", name, call).isNull();
        assertThat(answer.result()).as("%s.%s, which locally %s", name, call, expected).matches(result ->
            result instanceof RefValue ? expected.value() instanceof RefValue
                : expected.isSameAs(KitAnswer.of(result)));
      }
    }
  }

  /** The host has one event loop, so the two keys of a class share their layouts. The second has the calls reversed. */
  @Test
  void twoKeysThatLeaveTheHeapBetweenCallsPassOnAHost() {
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    try {
      Host host = await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())));
      SharedObjects objects = await(SharedObjects.connect(vertx));
      List<Key> keys = new ArrayList<>();
      for (DurableKit kit : allPerKey()) {
        Comparison comparison = new Comparison(vertx, kit.script().deployment());
        List<ScriptedCall> calls = kit.script().calls(comparison.model());
        List<ScriptedCall> reversed = new ArrayList<>(calls);
        Collections.reverse(reversed);
        keys.add(new Key(comparison.name() + "/first", calls, comparison.localAnswers(calls)));
        keys.add(new Key(comparison.name() + "/second", reversed, comparison.localAnswers(reversed)));
        await(vertx.deployVerticle(kit.script().deployment().on(vertx)));
      }
      for (int index = 0; index < keys.stream().mapToInt(key -> key.calls.size()).max().orElseThrow(); index++) {
        for (Key key : keys) {
          key.compare(objects, index);
        }
        await(HostInside.extension(host).unloadAll());
      }
    } finally {
      await(vertx.close());
    }
  }

  /** {@code ForeignDurablesTest} does the same for the other classes, but its simulation has no threads. */
  @Test
  void timersAndExecutorsThatPassInTheKitPassOnAHost(@TempDir Path data) {
    Vertx vertx = Vertx.vertx();
    try {
      await(Host.start(vertx, new HostOptions().setData(data)));
      SharedObjects objects = await(SharedObjects.connect(vertx));
      for (DurableKit kit : HardClasses.withTimersAndExecutors()) {
        Comparison comparison = new Comparison(vertx, kit.script().deployment());
        List<ScriptedCall> calls = kit.script().calls(comparison.model());
        Iterator<KitAnswer> local = comparison.localAnswers(calls).iterator();
        for (ScriptedCall call : calls) {
          String deployment = await(vertx.deployVerticle(kit.script().deployment().on(vertx)));
          Supplier<Value> answer = () -> await(objects.call(comparison.name(), call.operation(),
              call.values().toArray()));
          Value expected = local.next().value();
          if (call.waits()) {
            until(call + " returns " + expected, () -> answer.get().equals(expected));
          } else {
            assertThat(answer.get()).as("%s", call).isEqualTo(expected);
          }
          await(vertx.undeploy(deployment));
        }
      }
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void classesWhoseFieldsTheJdkHidesAreRefused() {
    assertThat(ForeignClasses.refused()).allSatisfy(kit -> assertThatThrownBy(kit::verify)
        .hasMessageContaining("a host refuses it").hasMessageContaining("whose fields are closed"));
  }
}
