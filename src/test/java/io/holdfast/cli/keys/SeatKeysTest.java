package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedTopic;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The manual's seat, which has a schedule instead of a timer, and a topic instead of listeners. */
class SeatKeysTest extends HostPerTest {
  public static class Seat {
    @SharedType("seat")
    public interface View {
      Future<Boolean> hold(String who, long seconds);
      Future<Long> expire();
    }

    private final transient SharedObjects objects;
    private final String key;
    private String customer;

    Seat(SharedObjects objects, String key) {
      this.objects = objects;
      this.key = key;
    }

    public Future<Boolean> hold(String who, long seconds) {
      if (customer != null) {
        return Future.succeededFuture(false);
      }
      customer = who;   // taken back if the Future fails
      return objects.schedule("expiry")
          .after(key, Duration.ofSeconds(seconds), ObjectCall.of(View.class, key, View::expire)).map(true);
    }

    public Future<Long> expire() {
      customer = null;
      return objects.topic("free", String.class).publish(key);
    }
  }

  private static String unindented(String file) throws IOException {
    return Files.readString(Path.of(file)).replaceAll("(?m)^ +", "").replace("public static class", "public class");
  }

  @Test
  void thePageShowsTheCodeThatIsTestedHere() throws IOException {
    String shown = "public class Seat {" + unindented("docs/durable-objects.md").split("public class Seat \\{")[1];
    assertThat(unindented("src/test/java/io/holdfast/cli/keys/SeatKeysTest.java")).contains(shown.split("```")[0]);
  }

  @Test
  void aHoldExpiresAndItsReadersHearOfThat() {
    await(vertx.deployVerticle(SharedVerticle.perKey("seat", Seat.class, key -> new Seat(objects, key))));
    SharedTopic<String> free = objects.topic("free", String.class);
    await(free.subscribe("display"));

    assertThat(await(objects.call("seat/A1", "hold", "ann", 0))).isEqualTo(Value.of(true));
    assertThat(await(free.next("display", 100, Wait.forever())).messages()).containsExactly("A1");
    assertThat(await(objects.call("seat/A1", "hold", "bob", 3600))).isEqualTo(Value.of(true));
    assertThat(await(objects.call("seat/A1", "hold", "eve", 3600))).isEqualTo(Value.of(false));
  }

  @Test
  void aKeyMayBeAnyText() {
    await(vertx.deployVerticle(SharedVerticle.perKey("seat", Seat.class, key -> new Seat(objects, key))));
    SharedTopic<String> free = objects.topic("free", String.class);
    await(free.subscribe("display"));

    assertThat(await(objects.actor(Seat.View.class, "d'arcy").hold("ann", 0))).isTrue();
    assertThat(await(free.next("display", 100, Wait.forever())).messages()).containsExactly("d'arcy");
  }

  @Test
  void aHoldThatCannotBeScheduledIsTakenBack() {
    await(vertx.deployVerticle(SharedVerticle.perKey("seat", Seat.class, key -> new Seat(objects, key))));
    await(objects.counter("expiry").get()); // so the name is no schedule

    failureOf(objects.call("seat/A1", "hold", "ann", 3600));
    await(objects.call("expiry", "drop"));
    assertThat(await(objects.call("seat/A1", "hold", "bob", 3600))).isEqualTo(Value.of(true));
  }
}
