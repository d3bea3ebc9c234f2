package io.holdfast.server;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Certificates;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.network.CallerOffer;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the port of the log gives to nodes without a host, and what their clients can do later. */
@StartsCluster
class CallerOfOneVoterTest {
  @Closing
  private final LocalManagers cluster = new LocalManagers();
  @Closing
  private final LogLines log = new LogLines("io.holdfast").quiet();
  @TempDir
  private Path directory;

  @SharedType("account")
  public interface AccountView {
    Future<Long> deposit(long cents);

    Future<Long> pay(String to, long cents, boolean fails);
  }

  public static final class Account {
    private final transient Function<String, AccountView> accounts;
    private long balance;

    Account(Function<String, AccountView> accounts) {
      this.accounts = accounts;
    }

    public long deposit(long cents) {
      return balance += cents;
    }

    public Future<Long> pay(String to, long cents, boolean fails) {
      balance -= cents;
      return accounts.apply(to).deposit(cents).map(paid -> {
        if (fails) {
          throw new IllegalStateException("declined");
        }
        return balance;
      });
    }
  }

  private Future<String> vote(Vertx vertx, String name) {
    return vertx.deployVerticle(HostVerticle.voter(directory.resolve(name), 1));
  }

  private static JsonObject offerAt(Vertx vertx) {
    Promise<JsonObject> offer = Promise.promise();
    vertx.eventBus().<JsonObject>consumer(CallerOffer.OFFERS, message -> offer.tryComplete(message.body()));
    return await(offer.future(), "an offer");
  }

  @Test
  void thePortAdmitsOnlyTheKeyThatTheVoterGivesOnRequest() throws Exception {
    Vertx voter = cluster.join("a");
    await(vote(voter, "a"));
    JsonObject offer = offerAt(voter);
    String key = await(voter.eventBus().<String>request(CallerOffer.keyAddress(offer.getString("id")), null)).body();
    assertThat(offer.encode()).doesNotContain(key);

    String address = offer.getString("host") + ":" + offer.getInteger("port");
    String ofBridge = Files.readString(directory.resolve("a/authkey"));
    assertThat(failureOf(SharedObjects.connect(voter, BridgeAddress.of(address, ofBridge)))).isInstanceOf(Denied.class);
    assertThat(await(await(SharedObjects.connect(voter, BridgeAddress.of(address, key))).counter("c").add(1))).isOne();
  }

  @Test
  void noCallLeavesAnEventBusWithTls() {
    Certificates certificates = new Certificates(directory).own("bus");
    Function<String, Vertx> join = name -> cluster.join(name, "", new EventBusOptions().setSsl(true)
        .setKeyCertOptions(new PemKeyCertOptions().setCertPath(certificates.certificate("bus"))
            .setKeyPath(certificates.key("bus")))
        .setTrustOptions(new PemTrustOptions().addCertPath(certificates.certificate("bus"))));
    Vertx voter = join.apply("a");
    await(vote(voter, "a"));
    SharedObjects objects = await(SharedObjects.connect(join.apply("b")));

    assertThat(await(objects.counter("hits").add(1))).isOne();
    assertThat(offerAt(voter).getInteger("port")).isZero();
    assertThat(Host.of(voter).orElseThrow().sessions().find(objects.session()).client().address()).isEmpty();
  }

  @Test
  void aNewClientFindsTheClusterInMemoryThatHasReplacedTheVoter() {
    Vertx first = cluster.join("a");
    String voter = await(vote(first, "a"));
    Vertx caller = cluster.join("b");
    await(await(SharedObjects.connect(caller)).close());
    await(first.undeploy(voter));

    await(Host.start(cluster.join("c"), new HostOptions().setJournal(new MemoryJournal())));
    assertThat(await(await(SharedObjects.connect(caller)).counter("hits").add(1))).isOne();
  }

  /** A worker has such a session. It must not come near the silence after which the voter ends a connection. */
  @Test
  void anIdleSessionWithoutALeasePingsSeveralTimesBeforeASilentConnectionIsCut() throws IOException {
    Vertx voter = cluster.join("a");
    await(vote(voter, "a"));
    SharedObjects first = await(SharedObjects.connect(cluster.join("b")));
    SharedObjects idle = await(first.openAnother(0));
    await(first.close());
    HostOperations host = await(SharedObjects.connect(voter)).host();
    LongSupplier received = () -> await(host.stats()).entrances().stream()
        .filter(each -> each.entrance().equals("callers")).findAny().orElseThrow().receivedBytes();
    String session = idle.session();
    long before = received.getAsLong();

    try (Socket silent = new Socket("127.0.0.1", offerAt(voter).getInteger("port"))) {
      silent.setSoTimeout(60_000);
      silent.getOutputStream().write(0);
      assertThat(new String(silent.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains("5000 ms");
    }
    assertThat(received.getAsLong() - before).isGreaterThan(4L * "....{'type':'ping'}".length());
    assertThat(await(idle.counter("hits").add(1))).isOne();
    assertThat(idle.session()).isEqualTo(session);
  }

  @Test
  void verticlesStillCallWhileTheirVertxCloses() {
    Vertx voter = cluster.join("a");
    await(vote(voter, "a"));
    Vertx caller = cluster.join("b");
    SharedObjects objects = await(SharedObjects.connect(caller));
    await(objects.lock("door").acquire());
    await(caller.deployVerticle(new VerticleBase() {
      @Override
      public Future<?> stop() {
        return objects.counter("stops").add(1).compose(first -> objects.counter("stops").add(1));
      }
    }));
    await(caller.close());

    SharedObjects atVoter = await(SharedObjects.connect(voter));
    assertThat(await(atVoter.counter("stops").get())).isEqualTo(2);
    assertThat(await(atVoter.lock("door").locked())).isFalse();
  }

  @Test
  void aClientThatWasThereBeforeItsNodesVoterJoinsItsTransactions() {
    Vertx a = cluster.join("a");
    await(vote(a, "a"));
    Vertx b = cluster.join("b");
    SharedObjects early = await(SharedObjects.connect(b));
    assertThat(Host.of(b)).isEmpty();
    Function<String, AccountView> accounts = key -> early.actor(AccountView.class, key);
    await(b.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account(accounts))));
    await(vote(b, "b"));
    await(early.host().clusterAdd(Host.of(b).orElseThrow().nodeId()));
    until("the node with the class leads", () -> await(accounts.apply("ann").deposit(0).otherwise(-1L)) == 0);

    assertThat(await(accounts.apply("ann").pay("bob", 3, false))).isEqualTo(-3);
    assertThat(failureOf(accounts.apply("ann").pay("bob", 4, true))).hasMessageContaining("declined");
    assertThat(await(accounts.apply("ann").deposit(0))).isEqualTo(-3);
    assertThat(await(accounts.apply("bob").deposit(0))).isEqualTo(3);
  }
}
