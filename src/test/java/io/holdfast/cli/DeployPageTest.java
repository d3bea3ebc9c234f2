package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java of {@code docs/deploy.md}. */
@LongTest
class DeployPageTest {
  private static final String IMPORTS = "import java.time.Duration;\n";
  private static final String RENAMED = """
      record Mail(@Formerly("to") String recipient, @Default("\\"en\\"") String language, List<String> copies) {}

      @SharedType("order")
      interface Order {
        @Formerly("charged")
        Future<Void> paid(String receipt, @Default("0") long fee);
      }
      """;
  private static final String FIRST_RELEASE = """
      @SharedType("subscription")
      interface Subscription {
        Future<Void> renew();
        Future<Void> charge(long euros);
        Future<Void> chargeCents(long cents); // new
      }

      class SubscriptionActor extends Actor<SubscriptionActor.State> implements Subscription {
        record State(long cents) {}

        @Override
        protected State initial() {
          return new State(0);
        }

        @Override
        public Future<Void> renew() {
          remind("due", Duration.ofDays(90), Subscription::charge, 12L);
          // Release 2: remind("due", Duration.ofDays(90), Subscription::chargeCents, 1250L);
          return Future.succeededFuture();
        }

        @Override
        public Future<Void> charge(long euros) {
          return chargeCents(euros * 100);
        }

        @Override
        public Future<Void> chargeCents(long cents) {
          setState(new State(state().cents() + cents));
          return Future.succeededFuture();
        }
      }
      """;

  @Test
  void theAccountGoesToItsSecondVersionAndBack(@TempDir Path classes) throws Exception {
    ShopExample.compile(classes, "Guide", IMPORTS + RENAMED + ShopExample.blocks("docs/deploy.md").getFirst() + """
        @StateVersion(1)
        class First extends Actor<First.State> implements Account {
          record State(String owner, long balance) {}
          private final Entries<String, Long> limits = entries("limits", String.class, Long.class);
          protected State initial() { return new State("Ann", 0); }
          public Future<Long> deposit(long euros) {
            setState(new State(state().owner(), state().balance() + euros));
            return limits.get("daily").map(limit -> {
              limits.put("daily", 4000L);
              return state().owner().equals("Ann") ? state().balance() + (limit == null ? 0 : limit) : -1;
            });
          }
        }
        public class Guide {
          public static Long run() {
            ActorKit<Account> kit = ActorKit.of(First.class, "ann");
            kit.actor().deposit(1);
            kit.restart(Actors.of(AccountActor.class));
            assertEquals(100, kit.state(AccountActor.State.class).orElseThrow().cents());
            kit.actor().deposit(20);
            return kit.migrate().migrateTo(1).restart(Actors.of(First.class)).actor().deposit(300).await();
          }
        }
        """);
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      assertThat(loader.loadClass("shop.Guide").getMethod("run").invoke(null)).isEqualTo(4321L);
    }
  }

  @Test
  void eachOfTheTwoReleasesCanBeRolledBackButNotBothAtOnce(@TempDir Path classes) throws Exception {
    String adds = FIRST_RELEASE;
    String before = adds.replaceAll(".*// new|@Override", "").replace("Subscription", "Before");
    String uses = adds.replaceAll("remind.*\\s+// Release 2: ", "").replace("Subscription", "Uses");
    ShopExample.compile(classes, "Guide", IMPORTS + before + adds + uses + """
        public class Guide {
          static <T> String back(ActorKit<T> kit, java.util.function.Consumer<T> renew, Actors old) {
            renew.accept(kit.actor());
            return kit.preflight(old).problems() + " problems, " + kit.restart(old).advance(Duration.ofDays(90))
                .state(BeforeActor.State.class).map(BeforeActor.State::cents).orElse(0L);
          }
          public static List<String> run() {
            return List.of(
                back(ActorKit.<Subscription>of(SubscriptionActor.class, "1"), Subscription::renew,
                    Actors.of(BeforeActor.class)),
                back(ActorKit.<Uses>of(UsesActor.class, "1"), Uses::renew, Actors.of(SubscriptionActor.class)),
                back(ActorKit.<Uses>of(UsesActor.class, "1"), Uses::renew, Actors.of(BeforeActor.class)));
          }
        }
        """);
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      assertThat(loader.loadClass("shop.Guide").getMethod("run").invoke(null))
          .hasToString("[0 problems, 1200, 0 problems, 1250, 1 problems, 0]");
    }
  }
}
