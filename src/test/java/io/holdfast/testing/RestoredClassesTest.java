package io.holdfast.testing;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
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
        ForeignClasses.withIdentityKeys(), HardClasses.withLibraryFields(), HardClasses.withTimersAndExecutors())
        .flatMap(List::stream).toList();
    try (LogLines log = new LogLines(DurableKit.class.getName()).quiet()) {
      List<String> warnings = DurableKit.verifyAll(all);
      assertThat(warnings).as("all answers were compared; the warnings are about the libraries' own caches")
          .isEqualTo(log.messages()).allMatch(each -> each.contains("is not stored"));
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
