package odd;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Downgrade;
import io.holdfast.actor.Entries;
import io.holdfast.actor.Strict;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Takes a till from euros to cents and back, on a host of whichever version is on the class path. */
public final class Versions {
  @SharedType("till")
  public interface Till {
    Future<Void> sell(long euros);
  }

  public interface Amount {
    long amount();
  }

  public record Sale(long amount) implements Amount { }

  @StateVersion(2)
  public record MarkedSale(long amount) implements Amount { }

  public static class InEuros extends Actor<Sale> implements Till {
    final Entries<Integer, Sale> sales = entries("sales", Integer.class, Sale.class);

    @Override
    protected Sale initial() {
      return new Sale(0);
    }

    @Override
    public Future<Void> sell(long euros) {
      sales.put(1, new Sale(euros));
      setState(new Sale(euros));
      return Future.succeededFuture();
    }
  }

  @StateVersion(2)
  public static class InCents extends InEuros implements Downgrade<Sale> {
    public InCents() {
      sales.upgradeWith((version, old) -> inCents(old)).downgradeWith(this::downgrade);
    }

    private static Sale inCents(Object old) {
      return new Sale(100 * (Long) ((Map<?, ?>) old).get("amount"));
    }

    @Override
    protected Sale upgrade(long version, Map<String, Object> parts) {
      return inCents(parts);
    }

    @Override
    public Object downgrade(long version, Sale sale) {
      return new Sale(sale.amount / 100);
    }

    @Override
    public Future<Void> sell(long euros) {
      return super.sell(100 * euros);
    }
  }

  @Strict
  @StateVersion(2)
  public static class StrictlyInCents extends InCents { }

  private final List<String> lines = new ArrayList<>();
  private final Path data;

  private Versions(Path data) {
    this.data = data;
  }

  /** Arguments: the file to write, and an empty data directory. */
  public static void main(String[] args) throws Exception {
    Versions program = new Versions(Path.of(args[1]));
    program.run();
    Files.write(Path.of(args[0]), program.lines);
  }

  private void run() {
    withHost(InEuros.class, objects -> objects.call("till/old", "sell", 10).await());
    withHost(StrictlyInCents.class, objects -> {
      read(objects, "strict", Sale.class);
      read(objects, "strict, marked", MarkedSale.class);
      ask("states that need a migration", objects.states("till/", Sale.class).toList()
          .map(all -> all.stream().filter(each -> each.version() < 2).count()));
    });
    withHost(InCents.class, objects -> {
      read(objects, "lenient", Sale.class);
      read(objects, "lenient, marked", MarkedSale.class);
      objects.host().beginMigration("till", Optional.of(1L)).await();
    });
    withHost(InCents.class, objects -> ask("version after a restart in a rollback", objects.call("till/new", "sell", 5)
        .compose(sold -> objects.state("till/new", Map.class)).map(ActorState::version)));
  }

  private <A extends Amount> void read(SharedObjects objects, String reader, Class<A> type) {
    ask(reader + ", entry", objects.entries("till/old", "sales", Integer.class, type).collect(Collectors.toList())
        .map(all -> cents(all.get(0).stored().version(), all.get(0).value())));
    ask(reader + ", state", objects.state("till/old", type).map(one -> cents(one.version(), one.state())));
    ask(reader + ", search", objects.states("till/", type).toList()
        .map(all -> cents(all.get(0).stored().version(), all.get(0).state())));
    ask(reader + ", watch", Future.<ActorState<A>>future(first -> objects.follow("till/old", type)
        .exceptionHandler(first::tryFail).handler(first::tryComplete)).map(one -> cents(one.version(), one.state())));
  }

  private static long cents(long version, Amount value) {
    return version == 1 ? 100 * value.amount() : value.amount();
  }

  private void ask(String question, Future<?> answer) {
    lines.add(question + " | " + answer.map(String::valueOf)
        .otherwise(error -> "refused: " + error.getClass().getSimpleName()).await());
  }

  private void withHost(Class<? extends Actor<?>> type, Consumer<SharedObjects> step) {
    Vertx vertx = Vertx.vertx();
    try {
      vertx.deployVerticle(Actors.of(type)).await();
      Host host = Host.start(vertx, new HostOptions().setData(data)).await();
      SharedObjects objects = SharedObjects.connect(vertx).await();
      step.accept(objects);
      objects.close().await();
      host.stop().await();
    } finally {
      vertx.close().await();
    }
  }
}
