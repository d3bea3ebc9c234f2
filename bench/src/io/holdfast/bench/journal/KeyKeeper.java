package io.holdfast.bench.journal;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Self;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.SharedVerticle;
import io.holdfast.journal.JournalOptions;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A host with its Java client in one JVM: pays into accounts at random, which are plain objects or actors. */
final class KeyKeeper implements Keeper {
  private static final int MADE_AT_ONCE = 256;
  private static final int PAGE = 20;
  /** With more accounts, each call makes its proxy, because they would fill the heap. */
  private static final int MOST_PROXIES = 10_000;

  private final Vertx vertx = Embedded.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final SplittableRandom random = new SplittableRandom(1);
  private final Host host;
  private final SharedObjects objects;
  private final int count;
  private final IntFunction<AccountView> newProxy;
  private final IntFunction<AccountView> keptProxy;
  private IntFunction<Future<?>> work;

  /** How callers see both classes. */
  @SharedType("account")
  public interface Account extends AccountView {
    @Override
    @Operation("Adds to the balance, and returns it.")
    Future<Long> pay(long amount);

    @Override
    @Operation("The same, and sets a reminder and sends a message.")
    Future<Long> order(long amount);

    @Operation("Does nothing.")
    Future<Void> nudge();
  }

  /** The class for {@code perKey}. */
  public static final class PlainAccount {
    private final Self<PlainAccount> self;
    private final String owner;
    private long balance;
    private int payments;

    PlainAccount(String owner, Self<PlainAccount> self) {
      this.self = self;
      this.owner = owner;
    }

    public long pay(long amount) {
      payments++;
      return balance += amount;
    }

    public long order(long amount) {
      self.remind("nudge", Duration.ofHours(1), PlainAccount::nudge);
      self.send(PlainAccount.class, partnerOf(owner), PlainAccount::pay, amount);
      return pay(-amount);
    }

    public void nudge() {
    }
  }

  /** The same fields. */
  public record AccountState(String owner, long balance, int payments) {
  }

  /** The same class, written by hand. */
  public static final class AccountActor extends Actor<AccountState> implements Account {
    @Override
    protected AccountState initial() {
      return new AccountState(key(), 0, 0);
    }

    @Override
    public Future<Long> pay(long amount) {
      setState(new AccountState(state().owner, state().balance + amount, state().payments + 1));
      return Future.succeededFuture(state().balance);
    }

    @Override
    public Future<Long> order(long amount) {
      remind("nudge", Duration.ofHours(1), Account::nudge);
      send(Account.class, partnerOf(key()), Account::pay, amount);
      return pay(-amount);
    }

    @Override
    public Future<Void> nudge() {
      return Future.succeededFuture();
    }
  }

  private static String partnerOf(String key) {
    return Integer.toString(Integer.parseInt(key) ^ 1);
  }

  /** @param kind {@code plain-accounts}, {@code indexed-accounts} or {@code actor-accounts} */
  KeyKeeper(String kind, Path directory, int count) {
    boolean isPlain = !kind.equals("actor-accounts");
    this.count = count;
    host = Embedded.durable(vertx, new JournalOptions(directory));
    SharedVerticle keys =
        SharedVerticle.perKey("account", PlainAccount.class, (key, self) -> new PlainAccount(key, self));
    Embedded.join(vertx.deployVerticle(!isPlain ? Actors.of(AccountActor.class)
        : kind.equals("indexed-accounts") ? keys.index("owner") : keys));
    objects = Embedded.join(SharedObjects.connect(vertx));
    newProxy = key -> isPlain ? objects.existing(AccountView.class, "account/" + key)
        : objects.actor(Account.class, Integer.toString(key));
    List<AccountView> made = count > MOST_PROXIES ? null : IntStream.range(0, count).mapToObj(newProxy).toList();
    keptProxy = made == null ? newProxy : made::get;
    Fill.run(vertx, count, MADE_AT_ONCE, key -> keptProxy.apply(key).pay(1));
  }

  /** A view of the plain class. */
  public interface AccountView {
    Future<Long> pay(long amount);

    Future<Long> order(long amount);
  }

  @Override
  public void prepare(String kind) {
    work = switch (kind) {
      case "orders" -> key -> keptProxy.apply(key).order(1);
      case "orders-with-new-proxies" -> key -> newProxy.apply(key).order(1);
      case "pages" -> key -> objects.states("account/", AccountState.class).where("owner", ">=", Integer.toString(key))
          .orderBy("owner").page(PAGE);
      default -> key -> keptProxy.apply(key).pay(1);
    };
  }

  @Override
  public void finishRound() {
    while (host.actors().stream().anyMatch(use -> use.waiting() > 0)) {
      Embedded.join(vertx.timer(1));
    }
  }

  @Override
  public void keep(Runnable kept) {
    work.apply(random.nextInt(count)).onComplete(answer -> {
      if (answer.failed()) {
        throw new IllegalStateException(answer.cause());
      }
      kept.run();
    });
  }

  @Override
  public void run(Runnable begin) {
    context.runOnContext(onTheLoop -> begin.run());
  }

  @Override
  public void close() {
    Embedded.join(host.stop());
    Embedded.join(vertx.close());
  }
}
