package io.holdfast.testing;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The kit and the host find the mistakes that docs/durable-objects.md describes. */
class ChecklistTest extends HostPerTest {
  /** The timer of the guide's Seats. */
  public static class Holds {
    private final Map<String, Instant> ends = new TreeMap<>();
    private final Vertx vertx;

    Holds(Vertx vertx) {
      this.vertx = vertx;
    }

    public void hold(String seat, String customer, long seconds) {
      ends.put(seat, Instant.now().plusSeconds(seconds));
    }

    public List<String> held() {
      return List.copyOf(ends.keySet());
    }

    void startTimer() {
      vertx.setPeriodic(500, tick -> ends.values().removeIf(Instant.now()::isAfter));
    }
  }

  private static DurableKit untilFree(DurableKit kit) {
    return kit.call("hold", "A1", "ann", 1).until(Duration.ofSeconds(5), List.of(), "held");
  }

  @Test
  @LongTest
  void theKitWaitsForATimerWhichOnlyTheHookStarts() {
    assertThatThrownBy(untilFree(DurableKit.of(vertx -> SharedVerticle.durable("seats", Holds.class,
        () -> new Holds(vertx))))::verify).hasMessageContaining("afterRestore");
    assertThat(untilFree(DurableKit.of(vertx -> SharedVerticle.durable("seats", Holds.class, () -> new Holds(vertx))
        .afterRestore(Holds.class, Holds::startTimer))).verify()).isEmpty();
  }

  public static class Mailer {
    String password = "secret";
  }

  public static class Letters {
    private static int nextId;
    private final Mailer forgotten = new Mailer();
    private final transient Mailer marked = new Mailer();
    private final List<String> texts = new ArrayList<>();

    public void write(int letters) {
      texts.add("x".repeat(letters) + Math.min(0, nextId++));
    }

    public void print(String file) throws IOException {
      Files.write(Path.of(file), texts);
    }
  }

  private static SharedVerticle letters() {
    return SharedVerticle.durable("letters", Letters.class, Letters::new).without("nextId");
  }

  @Test
  void theKitRefusesAStaticField() {
    assertThatThrownBy(DurableKit.of(vertx -> SharedVerticle.durable("letters", Letters.class, Letters::new))
        .call("write", 1)::verify).hasMessageContainingAll("nextId is static", "without(\"nextId\")");
  }

  @Test
  void theKitFailsIfItsCallsOutgrowTheLimit() {
    assertThatThrownBy(DurableKit.of(vertx -> letters()).call("write", 600_000).call("write", 600_000)::verify)
        .hasMessageContainingAll("at call 2", "a host refuses it");
  }

  @Test
  void aHostListsOnlyTheMarkedDependencyAndWarnsOfAMethodThatBlocks() {
    try (LogLines log = new LogLines("io.holdfast.host.SharedVerticle").quiet()) {
      await(vertx.deployVerticle(letters()));
      until("the warning", () -> log.messages().stream().anyMatch(line -> line.contains("seems to block")));
    }
    assertThat(await(objects.describe("letters")).get("not_stored")).isEqualTo(Value.list(Value.of("marked")));
  }
}
