package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Savings.FirstSavings;
import io.holdfast.actor.Savings.NotedSavings;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.kit.LongTest;
import io.holdfast.schema.ClassSchema;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schemas in the journal of a single host. */
@LongTest
class RememberedSchemasTest {
  @TempDir
  private Path directory;

  private void withHost(String data, Class<? extends Actor<?>> type, Consumer<KeptHost> steps) {
    try (KeptHost host = KeptHost.start(directory.resolve(data))) {
      await(host.host().vertx().deployVerticle(Actors.of(type)));
      steps.accept(host);
      host.call("", "actor_schemas", "savings"); // which waits until they are stored
    }
  }

  private String export() throws IOException {
    return ExportedHistoryTest.export(directory, "first", BuiltInTypes.all(), true);
  }

  private void importAsSecond(String export) throws IOException {
    JournalExportTest.importInto(directory.resolve("second"), export);
  }

  @Test
  void anOlderClassKnowsANewerDefaultAfterARestartAndAnImport() throws IOException {
    withHost("first", NotedSavings.class, host -> host.call("savings/1", "book", 0, 1, 3));
    importAsSecond(export());
    for (String data : List.of("first", "second")) {
      withHost(data, FirstSavings.class, host -> {
        assertThat(host.call("savings/1", "booked", 0)).isEqualTo(Value.of(3));
        assertThat(host.host().size()).isEqualTo(1);
      });
    }
  }

  @Test
  void onlyTheLastSixteenAreRemembered() throws IOException {
    withHost("first", FirstSavings.class, host -> IntStream.rangeClosed(1, 20).forEach(version -> {
      ActorClasses.of(host.host().vertx()).schemas().note("cart", ClassSchema.parse(DictValue.of("version", version)));
      host.call("", "actor_schemas", "cart");
    }));
    String export = export();
    assertThat(export).contains("[{\"version\":5},", "{\"version\":20}]");
    assertThatThrownBy(() -> importAsSecond(export.replace("[{\"version\":5},", "[{},{},")))
        .hasMessageContaining("at most 16 schemas");
  }
}
