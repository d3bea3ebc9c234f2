package io.holdfast.bench.journal;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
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
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A host with its Java client in one JVM: pays into accounts at random, which are plain objects or actors. */
final class KeyKeeper implements Keeper {
  private static final int MADE_AT_ONCE = 256;
  /** With more accounts, each call makes its proxy, because they would fill the heap. */
  private static final int MOST_PROXIES = 10_000;

  private final Vertx vertx = Embedded.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final SplittableRandom random = new SplittableRandom(1);
  private final Host host;
  private final int count;
  private final IntFunction<Account> accounts;

  /** How callers see both classes. */
  @SharedType("account")
  public interface Account {
    @Operation("Adds to the balance, and returns it.")
    Future<Long> pay(long amount);
  }

  /** The class for {@code perKey}. */
  public static final class PlainAccount {
    private final String owner;
    private long balance;
    private int payments;

    PlainAccount(String owner) {
      this.owner = owner;
    }

    public long pay(long amount) {
      payments++;
      return balance += amount;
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
  }

  KeyKeeper(boolean isPlain, Path directory, int count) {
    this.count = count;
    host = Embedded.durable(vertx, new JournalOptions(directory));
    Embedded.join(vertx.deployVerticle(isPlain ? SharedVerticle.perKey("account", PlainAccount.class, PlainAccount::new)
        : Actors.of(AccountActor.class)));
    SharedObjects objects = Embedded.join(SharedObjects.connect(vertx));
    IntFunction<Account> proxy = key -> isPlain ? objects.existing(AccountView.class, "account/" + key)::pay
        : objects.actor(Account.class, Integer.toString(key));
    List<Account> made = count > MOST_PROXIES ? null : IntStream.range(0, count).mapToObj(proxy).toList();
    accounts = made == null ? proxy : made::get;
    Fill.run(vertx, count, MADE_AT_ONCE, key -> accounts.apply(key).pay(1));
  }

  /** A view of the plain class. */
  public interface AccountView {
    Future<Long> pay(long amount);
  }

  @Override
  public void keep(Runnable kept) {
    accounts.apply(random.nextInt(count)).pay(1).onComplete(answer -> {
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
