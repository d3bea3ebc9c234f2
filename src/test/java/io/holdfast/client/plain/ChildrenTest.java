package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.LogLines;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.rmi.NoSuchObjectException;
import java.rmi.Remote;
import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Objects that a method returns by reference. */
class ChildrenTest extends WithHost {
  public interface Bank extends Remote {
    Account open(String owner) throws RemoteException;

    Map<String, Account> all() throws RemoteException;

    Stream<Opened> opened() throws RemoteException;

    boolean owns(Account account) throws RemoteException;

    long total() throws RemoteException;
  }

  public interface Account extends Remote {
    Account deposit(long amount) throws RemoteException;

    Account savings() throws RemoteException;

    long getBalance() throws RemoteException;

    Bank bank() throws RemoteException;

    void watch(LongConsumer listener) throws RemoteException;

    void close() throws RemoteException;
  }

  public record Opened(String owner, Account account) {
  }

  public interface BankView {
    Future<AccountView> open(String owner);
  }

  public interface AccountView {
    void deposit(long amount);

    Future<Long> getBalance();
  }

  public static class Branch implements Bank {
    private final Map<String, Account> accounts = new TreeMap<>();
    private long total;

    final class Own implements Account {
      private final List<LongConsumer> listeners = new ArrayList<>();
      private long balance;

      @Override
      public Account deposit(long amount) {
        if (amount < 0) {
          throw new IllegalArgumentException("negative");
        }
        balance += amount;
        total += amount;
        listeners.forEach(each -> each.accept(balance));
        return this;
      }

      @Override
      public Account savings() {
        return new Own();
      }

      @Override
      public long getBalance() {
        return balance;
      }

      @Override
      public Bank bank() {
        return Branch.this;
      }

      @Override
      public void watch(LongConsumer listener) {
        listeners.add(listener);
      }

      @Override
      public void close() {
        accounts.values().remove(this);
      }

      public void rob() {
        balance = 0;
      }
    }

    @Override
    public Account open(String owner) {
      return accounts.computeIfAbsent(owner, first -> new Own());
    }

    @Override
    public Map<String, Account> all() {
      return accounts;
    }

    @Override
    public Stream<Opened> opened() {
      return accounts.entrySet().stream().map(each -> new Opened(each.getKey(), each.getValue()));
    }

    @Override
    public boolean owns(Account account) {
      return account instanceof Own;
    }

    @Override
    public long total() {
      return total;
    }

    public List<Account> many(int count) {
      return Stream.<Account>generate(Own::new).limit(count).toList();
    }
  }

  private String name;
  private Bank bank;

  @BeforeEach
  void shareBranch() {
    name = share(new Branch());
    bank = objects.blocking().remote(Bank.class, name);
  }

  @Test
  void theSameInstanceIsTheSameReferenceInEveryPlace() throws RemoteException {
    Account ann = bank.open("ann");
    assertThat(ann.deposit(5)).isSameAs(ann).isEqualTo(bank.open("ann")).hasSameHashCodeAs(bank.open("ann"));
    assertThat(ann.savings().deposit(2).getBalance()).isEqualTo(2);
    assertThat(bank.total()).isEqualTo(7);
    assertThat(bank.all()).isEqualTo(Map.of("ann", ann));
    assertThat(bank.opened()).containsExactly(new Opened("ann", ann));
    assertThat(ann.bank()).isEqualTo(bank);
    assertThat(bank.owns(ann)).isTrue();
    assertThat(bank.open("bob")).isNotEqualTo(ann);
    assertThat(detail(name, "children")).isEqualTo(3L);
    assertThatThrownBy(() -> ann.deposit(-1)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aCallerByNameGetsAReferenceWithOnlyTheMethodsOfTheInterface() {
    RefValue ann = (RefValue) call(name, "open", "ann");
    assertThat(ann.type()).isEqualTo("branch.account");
    assertThat(call(ann.name(), "deposit", 3)).isEqualTo(ann);
    assertThat(await(objects.existing(AccountView.class, ann.name()).getBalance())).isEqualTo(3);
    assertThat(detail(ann.name(), "operations").toString()).contains("deposit").doesNotContain("rob");
    assertThat(failureOf(objects.call(ann.name(), "rob"))).isInstanceOf(NoSuchOperation.class);
    await(objects.drop(ann.name()));
    assertThat(failureOf(objects.call(ann.name(), "deposit", 1))).isInstanceOf(ObjectGone.class);
    assertThat(call(name, "total")).isEqualTo(3L);
  }

  @Test
  void aVoidMethodOfAViewDoesNotWaitAndLogsItsFailure() {
    try (LogLines log = new LogLines("io.holdfast.client.ObjectProxy").quiet()) {
      AccountView ann = await(objects.existing(BankView.class, name).open("ann"));
      ann.deposit(-1);
      ann.deposit(4);
      assertThat(await(ann.getBalance())).isEqualTo(4);
      assertThat(log.messages()).singleElement().asString().contains("deposit has failed", "negative");
    }
  }

  @Test
  void childrenOnWorkersShareTheirParentsTurn() {
    await(vertx().deployVerticle(SharedVerticle.singleton("on-workers", Branch.class, Branch::new),
        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
    List<AccountView> accounts = Stream.of("a", "b", "c")
        .map(owner -> await(objects.existing(BankView.class, "on-workers").open(owner))).toList();
    IntStream.range(0, 300).forEach(i -> accounts.forEach(each -> each.deposit(1)));
    assertThat(call("on-workers", "total")).isEqualTo(900L);
  }

  @Test
  void aChildEndsWhenItIsClosedOrItsParentEnds() throws RemoteException {
    Account ann = bank.open("ann");
    Account bob = bank.open("bob");
    ann.close();
    assertThatThrownBy(ann::getBalance).isInstanceOf(NoSuchObjectException.class)
        .hasCauseInstanceOf(ObjectGone.class);
    await(objects.drop(name));
    assertThatThrownBy(bob::getBalance).hasCauseInstanceOf(ObjectGone.class);
    assertThatThrownBy(bank::total).isInstanceOf(NoSuchObjectException.class);
    assertThatThrownBy(objects.blocking().<Bank>existing(Bank.class, name)::total).isInstanceOf(NoSuchObject.class);
  }

  @Test
  void aClosedClientThrowsRemoteException() {
    SharedObjects closed = connect(port);
    await(closed.close());
    assertThatThrownBy(closed.blocking().<Bank>remote(Bank.class, name)::total)
        .isInstanceOf(java.rmi.ConnectException.class);
  }

  @Test
  void anIdleChildEndsOnlyAfterItsClients() throws RemoteException {
    Vertx own = Vertx.vertx();
    try {
      await(await(Host.start(own, new HostOptions().setAnonymousIdleMs(1_000))).deployPlain("bank", new Branch()));
      SharedObjects client = await(SharedObjects.connect(own));
      Bank its = client.blocking().remote(Bank.class, "bank");
      Account kept = its.open("ann");
      SharedObjects leaves = await(SharedObjects.connect(own));
      leaves.blocking().<Bank>remote(Bank.class, "bank").open("bob");
      await(leaves.close());
      until("one is left", () -> await(client.describe("bank")).get("children").equals(Value.of(1)));
      kept.deposit(2);
      assertThat(kept.getBalance()).isEqualTo(2);
    } finally {
      await(own.close());
    }
  }

  @Test
  void childrenBeyondTheLimitsAreRefusedBeforeTheMethodRuns() throws RemoteException {
    RefValue one = (RefValue) ((List<?>) call(name, "many", 25_000)).get(0);
    assertThatThrownBy(() -> bank.open("ann")).hasMessageContaining("25000 children for this client");
    assertThat(bank.all()).isEmpty();
    IntStream.range(0, 3).forEach(i -> await(await(SharedObjects.connect(vertx())).call(name, "many", 25_000)));
    assertThat(failureOf(await(SharedObjects.connect(vertx())).call(name, "open", "bob")))
        .isInstanceOf(TooLarge.class).hasMessageContaining("100000 children, the limit");
    call(one.name(), "close");
    assertThat(bank.open("ann").getBalance()).isZero();
    await(objects.drop(name));
  }

  public interface Cursor {
    int getNext();
  }

  public interface Table {
    Cursor scan();
  }

  public static class Numbers implements Table {
    @Override
    public Cursor scan() {
      return new Cursor() {
        private int next;

        @Override
        public int getNext() {
          return next++;
        }
      };
    }
  }

  @Test
  void anyOtherInterfaceIsACopyUnlessTheDeploymentNamesIt() {
    String copied = share(new Numbers());
    assertThat(call(copied, "scan")).isEqualTo(Map.of("next", 0L));
    assertThatThrownBy(objects.blocking().<Table>remote(Table.class, copied)::scan)
        .hasMessageContaining("which is a copy").hasMessageContaining("declare one");

    await(vertx().deployVerticle(SharedVerticle.ofPlain("named", new Numbers()).remote(Cursor.class)));
    Cursor cursor = objects.blocking().<Table>remote(Table.class, "named").scan();
    assertThat(List.of(cursor.getNext(), cursor.getNext())).containsExactly(0, 1);
    assertThatThrownBy(() -> SharedVerticle.ofPlain("x", "").remote(List.class))
        .hasMessageContaining("cannot travel by reference");
  }
}
