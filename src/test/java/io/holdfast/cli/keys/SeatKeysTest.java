package io.holdfast.cli.keys;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.BlockingEntries;
import io.holdfast.actor.Self;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.testing.DurableKit;
import io.holdfast.types.SharedTopic;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples of {@code docs/keys.md}. */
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

  public static class Account {
    private final Self<Account> self;
    private final boolean isClosed;
    private long cents;

    Account(Self<Account> self) {
      this.self = self;
      isClosed = self.key().equals("bob");
    }

    public void open(long amount) {
      cents = amount;
    }

    public long cents() {
      return cents;
    }

    public void transfer(String to, long amount) {
      if (amount <= 0 || amount > cents) {
        throw new IllegalArgumentException("cannot pay " + amount);
      }
      cents -= amount;
      self.request(Account.class, to, Account::credit, amount).orElse(Account::refund, amount);
    }

    private void credit(long amount) {
      if (isClosed) {
        throw new IllegalStateException("the account is closed");
      }
      cents += amount;
    }

    private void refund(HoldfastException why, long amount) {
      if (why.is(HoldfastException.Unknown.class)) {
        throw new IllegalStateException("was it credited?");   // kept as failed, until a person decides
      }
      cents += amount;
    }
  }

  public static class Room {
    private final BlockingEntries<Long, String> posts;

    Room(Self<Room> self) {
      posts = self.blockingEntries("posts", Long.class, String.class);
    }

    public void post(String text) {
      posts.put(posts.size(), text);
    }

    public List<String> latest() {
      return posts.descending(20).stream().map(Map.Entry::getValue).toList();
    }
  }

  private final Mailer mailer = new Mailer();

  private static String unindented(String file) throws IOException {
    return Files.readString(Path.of(file)).replaceAll("(?m)^ +", "").replace("public static class", "public class");
  }

  @ParameterizedTest
  @ValueSource(strings = {"public class Seat {", "public void transfer(", "public class Room {",
      "\nDurableKit.ofKeys("})
  void thePageShowsTheCodeThatIsTestedHere(String start) throws IOException {
    String page = unindented("docs/keys.md");
    assertThat(unindented("src/test/java/io/holdfast/cli/keys/SeatKeysTest.java"))
        .contains(page.substring(page.indexOf(start)).split("```")[0]);
  }

  @Test
  void aTransferLosesNoMoney() {
    DurableKit.ofKeys(vertx -> SharedVerticle.perKey("account", Account.class, (key, self) -> new Account(self)))
        .call("account", "ann", "open", 100)
        .invariant("no money is lost", keys -> keys.of("account").stream()
            .mapToLong(key -> keys.read(Long.class, "account", key, "cents")).sum() == 100)
        .randomCalls(200, 1, List.of("ann", "bob"), Duration.ZERO, "account.transfer")
        .verify();
  }

  @Test
  void aRefusedTransferComesBackButAnUnknownOneDoesNot() {
    assertThat(DurableKit.ofKeys(vertx -> SharedVerticle.perKey("account", Account.class,
            (key, self) -> new Account(self)))
        .stub("account/away", call -> {
          throw new HoldfastException.Unknown("it was discarded");
        })
        .call("account", "ann", "open", 100)
        .call("account", "ann", "transfer", "bob", 10)
        .call("account", "ann", "transfer", "away", 30)
        .check("only the refused amount is back", keys -> keys.read(Long.class, "account", "ann", "cents") == 70)
        .verify()).anyMatch(warning -> warning.contains("was it credited?"));
  }

  @Test
  void aRoomShowsItsLatestPostsFirst() {
    await(vertx.deployVerticle(SharedVerticle.perKey("room", Room.class, (key, self) -> new Room(self)),
        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
    await(objects.call("room/a", "post", "one"));
    await(objects.call("room/a", "post", "two"));
    assertThat(await(objects.call("room/a", "latest"))).isEqualTo(Value.from(List.of("two", "one")));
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
