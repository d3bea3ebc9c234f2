package io.holdfast.cli;

import static io.holdfast.cli.ShopExample.blocks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.holdfast.kit.LongTest;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The bank of {@code docs/durable-objects.md} does what the page says. {@link FirstPathIT} types its commands. */
@LongTest
class DurablePageTest {
  private static final String PAGE = "docs/durable-objects.md";
  private static final String IMPORTS = """
      import static org.junit.jupiter.api.Assertions.*;
      import io.holdfast.client.SharedObjects;
      import io.holdfast.error.HoldfastException;
      import io.holdfast.host.SharedVerticle;
      import io.holdfast.server.HostVerticle;
      import io.vertx.core.*;
      import java.nio.file.Path;
      import java.util.*;
      import java.util.function.Consumer;
      import org.junit.jupiter.api.Test;
      import org.junit.jupiter.api.io.TempDir;
      """;
  /** What the page says in its text, with a place for its search. */
  private static final String CLAIMS = """
      class Claims extends BankTest {
        public interface NumbersView {
          Future<Long> next();
        }

        public interface PaymentView {
          Future<String> schedule(String from, String to, long amount, long seconds);
          Future<String> status();
        }

        @Test
        void keysPayAndAreFound(@TempDir Path data) {
          withBank(data, objects -> {
            Bank.AccountView ann = objects.actor(Bank.AccountView.class, "ann");
            ann.open(1000).await();
            objects.actor(Bank.AccountView.class, "joe").open(0).await();
            assertEquals(1, objects.existing(NumbersView.class, "numbers").next().await());
            assertThrows(HoldfastException.Denied.class, () -> ann.transfer("ann", 1).await());
            assertEquals("paid", pay(objects, "payment/1", "joe"));
            assertEquals("refused", pay(objects, "payment/2", "nobody"));
            assertEquals(990, ann.balance().await());
            var found = %s.await();
            assertEquals(List.of("ann"), found.stream().map(each -> each.key()).toList());
            assertEquals(true, found.getFirst().state().get("isOpen"));
            assertEquals(2, objects.states("account/", Map.class).where("isOpen", true).count().await());
            assertEquals(2, objects.states("account/", Map.class).toList().await().size());
          });
        }

        @Test
        void aPaymentOutlastsAnOutageOfItsAccounts(@TempDir Path data) {
          withBank(data, objects -> {
            objects.actor(Bank.AccountView.class, "ann").open(1000).await();
            objects.actor(Bank.AccountView.class, "joe").open(0).await();
          });
          Vertx vertx = Vertx.vertx();
          var made = new java.util.concurrent.atomic.AtomicInteger();
          try {
            vertx.deployVerticle(HostVerticle.voter(data, 1)).await();
            SharedObjects objects = SharedObjects.connect(vertx).await();
            vertx.deployVerticle(SharedVerticle.perKey("payment", Payment.class, (key, self) -> {
              made.incrementAndGet();
              return new Payment(self, objects);
            })).await();
            PaymentView payment = objects.existing(PaymentView.class, "payment/1");
            payment.schedule("ann", "joe", 10, 0).await();
            int before = made.get(); // a call that fails ends its instance
            io.holdfast.kit.Await.until("the first attempt", () -> !payment.status().await().equals("waiting")
                || made.get() > before);
            vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account(objects))).await();
            assertEquals("paid", outcome(payment));
            assertEquals(10, objects.actor(Bank.AccountView.class, "joe").balance().await());
          } finally {
            vertx.close().await();
          }
        }

        @Test
        void aRepeatedTransferTakesEffectOnce(@TempDir Path data) {
          withBank(data, objects -> {
            Bank.AccountView ann = objects.actor(Bank.AccountView.class, "ann");
            ann.open(1000).await();
            objects.actor(Bank.AccountView.class, "joe").open(0).await();
            objects.idempotent(ann, "id").transfer("joe", 100).await();
            assertEquals(900, objects.idempotent(ann, "id").transfer("joe", 100).await());
            assertEquals(900, ann.balance().await());
          });
        }

        static String pay(SharedObjects objects, String name, String to) {
          PaymentView payment = objects.existing(PaymentView.class, name);
          payment.schedule("ann", to, 10, 0).await();
          return outcome(payment);
        }

        static String outcome(PaymentView payment) {
          io.holdfast.kit.Await.until("the reminder has run", () -> !payment.status().await().equals("waiting"));
          return payment.status().await();
        }
      }
      """;

  @Test
  void itsTestPassesAndItsTextIsTrue(@TempDir Path directory) throws Exception {
    Map<String, String> sources = new HashMap<>();
    for (String block : blocks(PAGE)) {
      sources.put(block.split("class ")[1].split(" ")[0], block.startsWith("import ") ? block : IMPORTS + block);
    }
    String search = Files.readString(Path.of(PAGE)).replaceAll("(?s).*`(objects\\.states\\([^`]+)`.*", "$1");
    sources.put("Claims", IMPORTS + CLAIMS.formatted(search));
    SourceCode.compile(directory, sources, List.of("-parameters"));

    SummaryGeneratingListener results = new SummaryGeneratingListener();
    try (URLClassLoader classes = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
          .selectors(selectClass(classes.loadClass("Claims"))).build(), results);
    }
    assertThat(results.getSummary().getFailures()).extracting(failure -> failure.getException()).isEmpty();
    assertThat(results.getSummary().getTestsSucceededCount()).isEqualTo(4);
  }

  @Test
  void theFirstPageHasTheDependenciesThatOtherTestsBuild() throws Exception {
    assertThat(ReadmeIT.blocks("xml", Files.readString(Path.of("docs/objects.md"))))
        .containsExactly(ReadmeIT.blocks("xml", Files.readString(Path.of("docs/java.md"))).getFirst());
  }
}
