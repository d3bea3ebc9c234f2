package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.LongTest;
import io.vertx.core.Vertx;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The correcting method of {@code docs/history.md}, in an actor. {@code KeyGuidesTest} has that of a key. */
@Timeout(120)
@LongTest
class RepairPageTest {
  private static final String PAGE = "docs/history.md";
  private static final String GUIDE = """
      @SharedType("rental")
      @StateVersion(1)
      interface Rental {
        record State(String customer, long cents) {}

        Future<Void> start(String customer);
        Future<Void> correctPrice();
      }

      @Refusals
      @StateVersion(1)
      class RentalActor extends Actor<Rental.State> implements Rental {
        @Override
        protected State initial() {
          return new State("", 0);
        }

        @Override
        public Future<Void> start(String customer) {
          setState(new State(customer, key().equals("9") ? 500 : 5000));
          send(Account.class, customer, Account::charge, state().cents());
          return Future.succeededFuture();
        }

        @Override
        public Future<Void> correctPrice() {
          if (state().cents() == 5000) {
            setState(new State(state().customer(), 500));
            send(Account.class, state().customer(), Account::charge, -4500L);
          }
          return Future.succeededFuture();
        }
      }
      @SharedType("account")
      interface Account {
        @Internal Future<Void> charge(long cents);
      }
      class AccountActor extends Actor<AccountActor.State> implements Account {
        record State(long cents) {}
        protected State initial() { return new State(0); }
        public Future<Void> charge(long cents) {
          setState(new State(state().cents() + cents));
          return Future.succeededFuture();
        }
      }
      public class Guide {
        public static void deploy(Vertx vertx) {
          vertx.deployVerticle(Actors.of(RentalActor.class, AccountActor.class)).await();
        }
        public static void correct(SharedObjects objects) {
          for (var found : objects.states(Rental.class, Rental.State.class).where("cents", 5000).toList().await()) {
            objects.actor(Rental.class, found.key()).correctPrice().await();
          }
        }
      }
      """;

  @Test
  void anOperationCorrectsWhatASafeRevertSkips(@TempDir Path classes, @TempDir Path directory) throws Exception {
    ShopExample.compile(classes, "Guide", GUIDE);
    Path files = directory.resolve("journal");
    HostOptions options = new HostOptions().setJournal(
        DiskJournal.open(new JournalOptions(files), DiskJournal.Surroundings.of(files, Runnable::run, no -> { })));
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()});
        AnasHost host = new AnasHost(directory, options,
            new Permission(List.of(new NamePattern("rental/*")), List.of(), List.of("start", "reads")))) {
      Class<?> guide = loader.loadClass("shop.Guide");
      guide.getMethod("deploy", Vertx.class).invoke(null, host.vertx());
      String time = HistoryCommandTest.now();
      for (int key = 7; key <= 9; key++) {
        assertThat(host.runAsAna("call rental/" + key + " start ann").code()).isZero();
      }
      assertThat(host.run("revert rental/ --changed-by start --safe --yes --time " + time).toString())
          .contains("rental/7 is skipped", "rental/8 is skipped", "is not taken back");
      assertThat(host.run("history rental/ --json --since " + time).out().get(0))
          .contains("\"actor\":\"rental/7\"", "\"operation\":\"start\"");

      String correct = "call rental/7 correct_price";
      assertThat(Files.readString(Path.of(PAGE))).contains(correct);
      assertThat(host.runAsAna(correct).toString()).contains("Denied");
      for (String call : List.of(correct, correct, "call rental/9 correct_price")) {
        assertThat(host.run(call).code()).isZero();
      }
      guide.getMethod("correct", SharedObjects.class).invoke(null, host.connect("operator"));

      assertThat(host.run("state rental/ --where cents=500").out()).hasSize(3);
      until("the corrections", () -> host.run("failed rental/").toString().contains("No message has failed or waits")
          && host.run("state account/ann").out().equals(List.of("{\"cents\":1500}")));
    }
  }
}
