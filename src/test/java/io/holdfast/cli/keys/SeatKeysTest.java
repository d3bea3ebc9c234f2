package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Self;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedTopic;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The seat of {@code docs/keys.md}. */
class SeatKeysTest extends HostPerTest {
  public static class Seat {
    private final Self<Seat> self;
    private String customer;

    Seat(Self<Seat> self) {
      this.self = self;
    }

    public boolean hold(String who, Duration time) {
      if (customer != null) {
        return false;
      }
      customer = who;
      self.remind("hold", time, Seat::expire);        // replaces the reminder of that name
      self.task(Mailer.class, Mailer::confirm, who);  // runs after the commit
      return true;
    }

    public void giveBack() {
      self.delete();                                  // with its reminder
    }

    void expire() {                                   // not public, so no client can call it
      self.send(ObjectCall.of("free", "publish", self.key()));
      self.delete();
    }
  }

  @SharedType("seat")
  public interface SeatView {
    Future<Boolean> hold(String who, Duration time);
    Future<Void> giveBack();
  }

  public static class Mailer {
    private final List<String> confirmed = new CopyOnWriteArrayList<>();

    public void confirm(String who) {
      confirmed.add(who);
    }
  }

  private final Mailer mailer = new Mailer();

  private static String unindented(String file) throws IOException {
    return Files.readString(Path.of(file)).replaceAll("(?m)^ +", "").replace("public static class", "public class");
  }

  @Test
  void thePageShowsTheCodeThatIsTestedHere() throws IOException {
    String shown = "public class Seat {" + unindented("docs/keys.md").split("public class Seat \\{")[1];
    assertThat(unindented("src/test/java/io/holdfast/cli/keys/SeatKeysTest.java")).contains(shown.split("```")[0]);
  }

  private SharedTopic<String> deploy() {
    await(vertx.deployVerticle(SharedVerticle.perKey("seat", Seat.class, (key, self) -> new Seat(self))
        .withTasks(Mailer.class, mailer)));
    SharedTopic<String> free = objects.topic("free", String.class);
    await(free.subscribe("display"));
    return free;
  }

  @Test
  void aHoldIsConfirmedAndExpiresWhateverItsKey() {
    SharedTopic<String> free = deploy();
    SeatView seat = objects.actor(SeatView.class, "d'arcy");

    assertThat(await(seat.hold("ann", Duration.ZERO))).isTrue();
    assertThat(await(free.next("display", 100, Wait.forever())).messages()).containsExactly("d'arcy");
    assertThat(await(seat.hold("bob", Duration.ofHours(1)))).isTrue();
    assertThat(await(seat.hold("eve", Duration.ofHours(1)))).isFalse();
    until("both are confirmed", () -> mailer.confirmed.size() == 2);
    assertThat(mailer.confirmed).containsExactlyInAnyOrder("ann", "bob");
  }

  @ParameterizedTest
  @ValueSource(strings = {"give_back", "drop"})
  void anEarlierHoldDoesNotEndTheNextOne(String ending) {
    deploy();
    SeatView seat = objects.actor(SeatView.class, "A1");
    await(seat.hold("ann", Duration.ofMinutes(5)));
    await(objects.call("seat/A1", ending));
    assertThat(await(objects.describe("seat/A1")).get("reminders").truth()).isFalse();

    assertThat(await(seat.hold("bob", Duration.ofHours(1)))).isTrue();
    assertThat(await(objects.describe("seat/A1")).get("reminders").truth()).isTrue();
    assertThat(await(seat.hold("eve", Duration.ofHours(1)))).isFalse();
  }
}
