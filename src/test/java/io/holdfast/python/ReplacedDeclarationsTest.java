package io.holdfast.python;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Closing;
import io.holdfast.kit.HostPerTest;
import io.holdfast.kit.LogLines;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A standard-library client cannot warn that a typeid has re-created its object, so the host does. */
class ReplacedDeclarationsTest extends HostPerTest {
  @Closing
  private final LogLines log = new LogLines(Typeids.class).quiet();
  private Typeids typeids;

  @BeforeEach
  void declare() {
    PythonCalls calls = new PythonCalls(host);
    typeids = new Typeids(calls, new ObjectTable(host.nodeId(), calls, () -> 0), new ActorTypes(host),
        List.of(Template.parse("jobs", "queue", DictValue.of()),
            Template.parse("cache", "dict", DictValue.of("ttl_ms", 86_400_000))));
  }

  private void ask(String typeid, Map<String, Value> named) {
    await(typeids.create(null, null, typeid, List.of(), named));
  }

  private void loseAndAsk(String typeid) {
    ask(typeid, Map.of());
    await(objects.drop(typeid));
    ask(typeid, Map.of());
  }

  @Test
  void theHostWarnsOnceWhenATypeidRecreatesItsObject() {
    loseAndAsk("jobs");
    loseAndAsk("jobs");
    assertThat(log.messages()).singleElement().asString().contains("'jobs' continues at a new object", "journal");
  }

  @Test
  void itDoesNotWarnOfAnEndThatWasAskedFor() {
    ask("jobs", Map.of());
    ask("jobs", Map.of("fresh", Value.of(true)));
    loseAndAsk("cache");
    assertThat(log.messages()).isEmpty();
  }
}
