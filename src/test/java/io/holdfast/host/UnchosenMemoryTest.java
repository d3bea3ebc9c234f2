package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateForm;
import io.holdfast.value.DictValue;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What promises to keep its state runs without a journal only if the program has said so. */
class UnchosenMemoryTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();

  public static class Purse {
    long cents;

    public long add(long more) {
      return cents += more;
    }
  }

  public static class FormedPurse extends Purse implements StateForm<Cents> {
    @Override
    public Cents state() {
      return new Cents(cents);
    }

    @Override
    public void restore(Cents state) {
      cents = state.sum;
    }
  }

  @SharedType("purse")
  public interface SharedPurse {
    Future<Long> add(long more);
  }

  public record Cents(long sum) {
  }

  public static class PurseActor extends Actor<Cents> implements SharedPurse {
    @Override
    protected Cents initial() {
      return new Cents(0);
    }

    @Override
    public Future<Long> add(long more) {
      setState(new Cents(state().sum + more));
      return Future.succeededFuture(state().sum);
    }
  }

  enum Kind {
    DURABLE(() -> SharedVerticle.durable("purse", Purse.class, Purse::new)),
    PER_KEY(() -> SharedVerticle.perKey("purse", Purse.class, key -> new Purse())),
    SINGLETON_WITH_STATE(() -> SharedVerticle.singleton("purse", FormedPurse.class, FormedPurse::new)),
    ACTORS(() -> Actors.of(PurseActor.class));

    final Supplier<Deployable> verticle;

    Kind(Supplier<Deployable> verticle) {
      this.verticle = verticle;
    }
  }

  private static void assertRefused(Future<?> second) {
    assertThat(failureOf(second)).isInstanceOf(BadArguments.class)
        .hasMessageContainingAll("'purse'", "no journal", "HostVerticle", "inMemory");
  }

  @ParameterizedTest
  @EnumSource
  void theDeploymentFailsAfterTheHost(Kind kind) {
    Host host = await(Host.start(vertx, new HostOptions()));
    assertRefused(vertx.deployVerticle(kind.verticle.get()));
    assertThat(host.has("purse")).isFalse();
    assertThat(host.actorTypes()).isEmpty();

    await(host.stop());
    await(vertx.deployVerticle(kind.verticle.get()));
  }

  @ParameterizedTest
  @EnumSource
  void theHostFailsAfterTheDeploymentHoweverItIsStarted(Kind kind, @TempDir Path data) {
    await(vertx.deployVerticle(kind.verticle.get()));
    assertRefused(Host.start(vertx, new HostOptions()));
    assertRefused(SharedObjects.connect(vertx));
    assertRefused(vertx.deployVerticle(SharedVerticle.ofPlain("other", new Purse())));
    assertThat(Host.of(vertx)).isEmpty();

    Host host = await(Host.start(vertx, new HostOptions().setData(data)));
    await(vertx.deployVerticle(kind.verticle.get()));
    await(host.stop());
  }

  @ParameterizedTest
  @EnumSource
  void chosenMemoryWorksInEitherOrder(Kind kind) {
    await(vertx.deployVerticle(kind.verticle.get()));
    await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())));
    await(vertx.deployVerticle(kind.verticle.get()));
  }

  @Test
  void aWorkerCannotOfferActorsAndNothingRemainsOfItsOffer() {
    SharedObjects objects = await(SharedObjects.connect(vertx));
    Host host = Host.of(vertx).orElseThrow();
    await(host.create("pool", "workers", DictValue.of()));
    String worker = "a worker with a long id";
    await(objects.call("workers", "attach", worker, "w"));
    assertRefused(objects.call("workers", "offer_actor", "purse", worker,
        Map.of("doc", "", "methods", Map.of("add", Map.of("doc", "", "reads", false)))));
    assertThat(host.actorTypes()).isEmpty();
  }

  @Test
  void aSingletonWithoutStateNeedsNoJournal() {
    await(vertx.deployVerticle(SharedVerticle.singleton("before", Purse.class, Purse::new)));
    await(SharedObjects.connect(vertx));
    await(vertx.deployVerticle(SharedVerticle.singleton("after", Purse.class, Purse::new)));
  }
}
