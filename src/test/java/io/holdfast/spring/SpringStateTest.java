package io.holdfast.spring;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Self;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.value.IntValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.client.RestTemplate;

/** The data of beans is stored, declared as a dependency, or refused. */
class SpringStateTest {
  @TempDir
  Path data;
  @Closing
  final Applications applications = new Applications();

  public interface Sum {
    long add(long amount);
  }

  public static class InList implements Sum {
    private final List<Long> amounts = new ArrayList<>();

    @Override
    public long add(long amount) {
      amounts.add(amount);
      return amounts.stream().mapToLong(Long::longValue).sum();
    }
  }

  public static class AdvisedList extends InList {
    @Override
    @Transactional
    public long add(long amount) {
      return super.add(amount);
    }
  }

  public static class InStatic implements Sum {
    private static long total;

    @Override
    public long add(long amount) {
      return total += amount;
    }
  }

  public static class Facade implements Sum {
    @Autowired
    private InList behind;

    @Override
    public long add(long amount) {
      return behind.add(amount);
    }
  }

  /** Like a repository of a database, it has only settings and the client of a library. */
  public static class OfDatabase implements Sum {
    private final RestTemplate client = new RestTemplate();
    private final List<String> columns = List.of("amount");
    @Value("${table:sums}")
    private String table;

    @Override
    @Transactional
    public long add(long amount) {
      return amount;
    }
  }

  public static class Shop {
    private Sum sum;

    Shop(Sum sum) {
      this.sum = sum;
    }

    public long add(long amount) {
      return sum.add(amount);
    }
  }

  private AnnotationConfigApplicationContext start(Function<ApplicationContext, SharedVerticle> object,
      Class<?>... beans) {
    return applications.start(context -> {
      context.register(Transactions.class);
      context.register(beans);
      context.registerBean(SharedVerticle.class, () -> object.apply(context));
    }, "holdfast.enabled=true", "holdfast.data=" + data);
  }

  private static SharedVerticle shop(ApplicationContext context, Class<? extends Sum> type) {
    return SharedVerticle.durable("shop", Shop.class, () -> new Shop(context.getBean(type)));
  }

  private static long add(ApplicationContext context, String name, long amount) {
    return ((IntValue) await(context.getBean(SharedObjects.class).call(name, "add", amount))).value();
  }

  private void assertKeeps(String name, int commits, Function<ApplicationContext, SharedVerticle> object,
      Class<?>... beans) {
    for (long run = 1; run <= 2; run++) {
      try (AnnotationConfigApplicationContext context = start(object, beans)) {
        assertThat(add(context, name, 15)).isEqualTo(15 * run);
        assertThat(Transactions.commitsIn(context)).isEqualTo(commits);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {InList.class, AdvisedList.class, InStatic.class})
  void aBeanWithDataInMemoryFailsTheStartAndTheErrorNamesBothWaysOut(Class<? extends Sum> type) {
    assertThatThrownBy(() -> start(context -> shop(context, type), type)).cause()
        .hasMessageContainingAll("keeps data in memory", "storing(\"sum\")", "without(\"sum\")");
  }

  @Test
  void soDoesOneBehindAnotherBeanOrInAFunction() {
    assertThatThrownBy(() -> start(context -> shop(context, Facade.class), Facade.class, InList.class)).cause()
        .hasMessageContaining("keeps data in memory, in InList.amounts");
    assertThatThrownBy(() -> start(context -> SharedVerticle.durable("shop", Shop.class,
        () -> new Shop(context.getBean(InList.class)::add)), InList.class)).cause()
        .hasMessageContaining("InList.amounts");
  }

  @Test
  void aRepositoryOfADatabaseNeedsNoDeclaration() {
    assertThat(add(start(context -> shop(context, OfDatabase.class), OfDatabase.class), "shop", 3)).isEqualTo(3);
  }

  @Test
  void aDependencyCanBecomeStateAlsoBehindItsAdvice() {
    try (AnnotationConfigApplicationContext context = start(beans -> shop(beans, AdvisedList.class).without("sum"),
        AdvisedList.class)) {
      assertThat(add(context, "shop", 1)).isEqualTo(1);
    }
    assertKeeps("shop", 1, context -> shop(context, AdvisedList.class).storing("sum"), AdvisedList.class);
  }

  @Scope("prototype")
  public static class Account implements Sum {
    @Value("${bank.password:sesame}")
    private String password;
    private Self<Account> self;
    private long balance;

    @Override
    @Transactional
    public long add(long amount) {
      return balance += amount;
    }

    public void addLater() {
      self.remind("bonus", Duration.ofMillis(1), Account::bonus);
    }

    void bonus() {
      balance += 100;
    }

    Account with(Self<Account> own) {
      self = own;
      return this;
    }

    public void changePassword() {
      password = "other";
    }

    public final void addBesideTheTarget() {
      balance++;
    }
  }

  @Test
  void thePrototypeInAFieldIsStoredAndItsAdviceRuns() {
    assertKeeps("shop", 1, context -> shop(context, Account.class), Account.class);
  }

  @Test
  void aPrototypeCanBeTheObject() {
    assertKeeps("account", 1, context -> SharedVerticle.durable("account", Account.class,
        () -> context.getBean(Account.class)), Account.class);
  }

  private static SharedVerticle accounts(ApplicationContext context) {
    ObjectProvider<Account> accounts = context.getBeanProvider(Account.class);
    return SharedVerticle.perKey("account", Account.class, (key, self) -> accounts.getObject().with(self));
  }

  @Test
  void aPrototypeCanBeTheClassOfKeysAndItsSettingsAreNotStored() {
    assertKeeps("account/ann", 1, SpringStateTest::accounts, Account.class);

    ApplicationContext context = start(SpringStateTest::accounts, Account.class);
    SharedObjects objects = context.getBean(SharedObjects.class);
    assertThat((Object) await(objects.state("account/ann", Map.class)).state()).isEqualTo(Map.of("balance", 30L));
    await(objects.call("account/bob", "add_later"));
    until("the reminder has run", () -> add(context, "account/bob", 0) == 100);
    assertThat(failureOf(objects.call("account/ann", "change_password"))).hasMessageContaining("storing(\"password\")");
    assertThat(failureOf(objects.call("account/ann", "add_beside_the_target"))).hasMessageContaining("final");
  }

  public static class Bank {
    private final ObjectProvider<Account> accounts;
    private Account latest;

    Bank(ObjectProvider<Account> accounts) {
      this.accounts = accounts;
    }

    public void open() {
      latest = accounts.getObject();
    }
  }

  @Test
  void aProxyThatNoRestoreCouldMakeAgainIsRefused() {
    assertThat(failureOf(start(context -> SharedVerticle.durable("bank", Bank.class,
        () -> new Bank(context.getBeanProvider(Account.class))), Account.class).getBean(SharedObjects.class)
        .call("bank", "open"))).hasMessageContainingAll("latest", "perKey");
  }

  @Test
  void keysCannotShareOneProxyAsTheirState() {
    assertThatThrownBy(() -> start(context -> SharedVerticle.perKey("shop", Shop.class,
        key -> new Shop(context.getBean(AdvisedList.class))).storing("sum"), AdvisedList.class)).cause()
        .hasMessageContaining("prototype");
  }
}
