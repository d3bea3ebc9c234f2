package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.host.SharedVerticle;
import io.holdfast.http.Program.Answer;
import io.holdfast.kit.LogLines;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The metrics as Prometheus reads them, and in the registry of an application. */
class MetricsPageTest extends HttpHost {

  @Override
  HttpOptions options() {
    return super.options().setNamedObjects(List.of(new NamePattern("shown/*"), new NamePattern("door"),
        new NamePattern("note")));
  }

  @Test
  void callsAreCountedByTypeAndOperation() {
    make("counter", "clicks");
    Program program = program();
    program.call("/api/objects/clicks/add", "");
    program.post("/api/objects/clicks/add", "[\"one\"]");
    Answer metrics = stranger().get("/metrics");
    assertThat(metrics.headers().get("content-type")).isEqualTo(MetricsPage.FORMAT);
    assertThat(metrics.body().toString().lines())
        .contains("holdfast_calls_total{operation=\"add\",type=\"counter\"} 2.0",
            "holdfast_failures_total{code=\"BadArguments\",operation=\"add\",type=\"counter\"} 1.0",
            "holdfast_objects{type=\"counter\"} 1.0",
            "holdfast_stuck{kind=\"node_left\",reason=\"dead_letters\"} 0.0",
            "holdfast_oldest_wait_seconds 0.0", "# TYPE holdfast_turns_seconds summary")
        .anySatisfy(line -> assertThat(line).startsWith("holdfast_received_bytes_total{entrance=\"http\"} "))
        .anySatisfy(line -> assertThat(line).startsWith("jvm_memory_used_bytes"))
        .noneSatisfy(line -> assertThat(line).contains("clicks"));
  }

  @Test
  void theFirstRequestLogsNothing() {
    LogLines lines = new LogLines("io.micrometer");
    try (lines) {
      assertThat(stranger(entrance(options())).get("/metrics").status()).isEqualTo(200);
    }
    assertThat(lines.messages()).isEmpty();
  }

  @Test
  void theGuideListsThemAll() throws IOException {
    make("latch", "counted");
    program().post("/api/objects/counted/count_down", "[\"one\"]");
    String guide = Files.readString(Path.of("docs/reference/metrics.md"));
    assertThat(stranger().get("/metrics").body().toString().lines().filter(line -> line.startsWith("# TYPE holdfast_"))
        .map(line -> line.split(" ")[2])).isNotEmpty().allSatisfy(name -> assertThat(guide).contains("`" + name + "`"));
  }

  @Test
  void chosenObjectsAreShownByName() {
    make("queue", "shown/orders");
    make("queue", "hidden");
    make("lock", "door");
    Program program = stranger();
    program.with(Calls.SESSION, program.prove(Program.KEY, new JsonObject().put("lease", 60_000)).json()
        .getString("session"));
    program.call("/api/objects/shown%2Forders/put", "[1]");
    program.call("/api/objects/door/acquire", "");
    assertThat(stranger().get("/metrics").body().toString().lines())
        .contains("holdfast_queue_items{object=\"shown/orders\",state=\"ready\"} 1.0",
            "holdfast_queue_items{object=\"shown/orders\",state=\"dead\"} 0.0")
        .anySatisfy(line -> assertThat(line).startsWith("holdfast_held_seconds{object=\"door\"} "))
        .noneSatisfy(line -> assertThat(line).contains("hidden"));
  }

  public static class Note {
    String text = "";

    public void write(String next) {
      text = next;
    }
  }

  @Test
  void aChosenDurableObjectShowsItsSize() {
    await(vertx().deployVerticle(SharedVerticle.durable("note", Note.class, Note::new)));
    program().call("/api/objects/note/write", "[\"four\"]");
    assertThat(stranger().get("/metrics").body().toString().lines())
        .contains("holdfast_durable_bytes{object=\"note\"} " + "{'text':'four'}".length() + ".0");
  }

  @Test
  void atMostSoManyObjectsAreShown() {
    for (int i = 0; i <= ObjectMetrics.MOST_OBJECTS; i++) {
      make("lock", "shown/" + i);
    }
    assertThat(stranger().get("/metrics").body().toString().lines()
        .filter(line -> line.startsWith("holdfast_held_seconds{"))).hasSize(ObjectMetrics.MOST_OBJECTS);
    Program program = program();
    for (int i = 0; i <= ObjectMetrics.MOST_OBJECTS; i++) { // they would hide those of the other tests
      program.call("/api/objects/shown%2F" + i + "/drop", "");
    }
  }

  @Test
  void anApplicationBindsThemToItsOwnRegistry() {
    SimpleMeterRegistry own = new SimpleMeterRegistry();
    host().metrics().bindTo(own);
    make("event", "later");
    program().call("/api/objects/later/set", "");
    assertThat(own.get("holdfast.calls").tag("type", "event").tag("operation", "set").functionCounter().count())
        .as("a meter that came later").isEqualTo(1);
    assertThat(own.get("holdfast.sessions").gauge().value()).isPositive();
  }
}
