package io.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.RateLimiter;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.SharedVerticle;
import org.junit.jupiter.params.provider.Arguments;
import io.holdfast.model.Formerly;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.instance.StateLayouts;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A class that would be wrong after a restart does not start, and the declaration in the error lets it. */
class DeclarationsTest {
  private static final Mailer STATIC_MAILER = new Mailer("secret");

  static final class Mailer {
    final String password;

    Mailer(String password) {
      this.password = password;
    }
  }

  record Settings(String host, String password) {
  }

  /** Each test puts something else into its fields. */
  public static class Shop {
    final Object helper;
    long orders;

    Shop(Object helper) {
      this.helper = helper;
    }
  }

  static final class Gateway {
    String password;

    Gateway withPassword(String text) {
      password = text;
      return this;
    }
  }

  static final class Ids {
    private static long last;

    static long next() {
      return ++last;
    }
  }

  static final class Order {
    static final AtomicLong NUMBERS = new AtomicLong();
    final long number = NUMBERS.incrementAndGet();
  }

  static final class Orders {
    final Map<Long, List<Order>> all = new HashMap<>();
  }

  static final class Tickets {
    long issue() {
      return Ids.next();
    }
  }

  static final class Names {
    final List<String> all = new ArrayList<>();
    final transient Set<String> taken = new HashSet<>();
  }

  static final class Seat {
    String customer;
  }

  static final class Hall {
    final List<Seat> seats = new ArrayList<>(List.of(new Seat()));
    final transient Map<String, Seat> byName = Map.of("A1", seats.get(0));
  }

  static final class Logins {
    final Map<String, Lockout> lockouts = new HashMap<>();

    record Lockout(long until) {
    }

    void lock(String user) {
      lockouts.put(user, new Lockout(System.nanoTime() + 1));
    }
  }

  static final class Breaker {
    final LongSupplier clock;
    long openedAt;

    Breaker(LongSupplier clock) {
      this.clock = clock;
    }
  }

  static final class Invoices {
    final LongSupplier numbers;

    Invoices(LongSupplier numbers) {
      this.numbers = numbers;
    }
  }

  static final class Api {
    final RateLimiter limiter = RateLimiter.create(1);
  }

  static final class Dice {
    final IntSupplier next = new Random(1)::nextInt;
  }

  static final class Cards {
    final Random random = new Random(1);
    final IntSupplier next = random::nextInt;
  }

  static final class Bank {
    final ExecutorService transfers = Executors.newSingleThreadExecutor();
  }

  private static Arguments doubt(String declaration, String field, Supplier<Object> factory) {
    return Arguments.of(declaration, field, factory);
  }

  static Stream<Arguments> doubtful() {
    Mailer mailer = new Mailer("secret");
    Settings settings = new Settings("mail", "secret");
    List<Mailer> mailers = List.of(mailer);
    AtomicLong counter = new AtomicLong();
    return Stream.of(
        doubt("without", "numbers", () -> new Invoices(counter::incrementAndGet)),
        doubt("without", "numbers", () -> new Invoices(Ids::next)),
        doubt("without", "helper", () -> new Shop(mailer)),
        doubt("storing", "helper", () -> new Shop(settings)),
        doubt("without", "helper", () -> new Shop(mailers.get(0))),
        doubt("without", "helper", () -> new Shop(new ArrayList<>(mailers))),
        doubt("without", "Shop.helper", () -> new HashMap<>(Map.of("a", new Shop(mailer)))),
        doubt("without", "helper", () -> new Shop(STATIC_MAILER)),
        doubt("without", "Gateway.password", () -> new Shop(new Gateway().withPassword(settings.password()))),
        doubt("without", "Order.NUMBERS", Orders::new),
        doubt("without", "Ids.last", Tickets::new),
        doubt("rebuilding", "taken", Names::new),
        doubt("rebuilding", "byName", Hall::new),
        doubt("storing", "Lockout.until", Logins::new),
        doubt("without", "openedAt", () -> new Breaker(System::nanoTime)),
        doubt("without", "limiter", Api::new),
        doubt("without", "next", Dice::new),
        doubt("without", "next", Cards::new),
        doubt("without", "transfers", Bank::new));
  }

  private static SharedVerticle declaring(SharedVerticle verticle, String declaration, String field) {
    return switch (declaration) {
      case "without" -> verticle.without(field);
      case "storing" -> verticle.storing(field);
      default -> verticle.rebuilding(field).afterRestore(Object.class, instance -> { });
    };
  }

  private static SharedVerticle durable(Supplier<Object> factory) {
    return SharedVerticle.durable("any", Object.class, factory);
  }

  /** Returns what it would store. */
  private static DictValue start(SharedVerticle verticle, DictValue stored) {
    Recipe recipe = verticle.recipe().orElseThrow();
    DictValue changed = recipe.tryOut(0, stored, recipe.isPerKey() ? new StateLayouts() : null).state();
    return changed != null ? changed : stored;
  }

  @ParameterizedTest(name = "{0}({1})")
  @MethodSource("doubtful")
  void aDoubtfulFieldStopsTheStartUntilItIsDeclared(String declaration, String field, Supplier<Object> factory) {
    for (SharedVerticle plain : List.of(durable(factory),
        SharedVerticle.perKey("any", Object.class, key -> factory.get()))) {
      assertThatThrownBy(() -> start(plain, null)).isInstanceOf(HoldfastException.class)
          .hasMessageContainingAll("its field " + field + " ", declaration + "(\"" + field + "\")")
          .hasMessageNotContaining("secret");
      SharedVerticle declared = declaring(plain, declaration, field);
      DictValue state = start(declared, null);
      assertThat(start(declared, state)).isEqualTo(state);
    }
  }

  static final class Everything {
    static int next;
    final Mailer mailer;
    final transient Set<String> taken = new HashSet<>();
    final RateLimiter limiter = RateLimiter.create(1);
    long balanceCents;

    Everything(Mailer mailer) {
      this.mailer = mailer;
    }
  }

  private static DictValue json(String text) {
    return (DictValue) ValueJson.fromText(text.replace('\'', '"'));
  }

  @Test
  void oneRefusalListsAllAndTheStoredStateThenOpens() {
    Mailer mailer = new Mailer("new");
    DictValue stored = json("{'mailer':{'password':'old'},'balance':101}");
    SharedVerticle plain = durable(() -> new Everything(mailer));
    assertThatThrownBy(() -> start(plain, stored)).hasMessageContainingAll("field next ", "field mailer ",
        "field taken ", "field limiter ", "field balance ", "Nothing is lost");
    assertThat(mailer.password).isEqualTo("new");
    assertThat(start(plain.without("next", "mailer", "taken", "limiter").retired("balance", "mailer"), stored))
        .isEqualTo(json("{'balanceCents':0}"));
  }

  static final class Account {
    long balanceCents;
  }

  static final class RenamedAccount {
    @Formerly("balance")
    long balanceCents;
  }

  static final class Ledger {
    final List<Account> accounts = new ArrayList<>();
    final List<Entry> entries = new ArrayList<>();

    record Entry(long cents) {
    }
  }

  @Test
  void aFieldThatMayHaveBeenRenamedIsRefusedUntilItHasASuccessorOrIsGivenUp() {
    DictValue stored = json("{'balance':101}");
    assertThatThrownBy(() -> start(durable(Account::new), stored))
        .hasMessageContainingAll("balanceCents", "@Formerly(\"balance\")", "retired(\"balance\")");
    assertThat(start(durable(RenamedAccount::new), stored).get("balanceCents")).isEqualTo(Value.of(101));
    assertThat(start(durable(Account::new).retired("balance"), stored)).isEqualTo(json("{'balanceCents':0}"));
    assertThatThrownBy(() -> start(durable(Ledger::new), json("{'accounts':[{'balance':1}],'entries':[{'sum':1}]}")))
        .hasMessageContainingAll("retired(\"Account.balance\")", "retired(\"Entry.sum\")");
  }

  @Test
  void aFieldThatIsOnlyAddedOrOnlyRemovedNeedsNoDeclaration() {
    assertThat(start(durable(Account::new), json("{}"))).isEqualTo(json("{'balanceCents':0}"));
    DictValue ofLaterClass = json("{'balanceCents':1,'note':'kept'}");
    assertThat(start(durable(Account::new), ofLaterClass)).isEqualTo(ofLaterClass);
  }

  static Stream<Function<String, Object>> settings() {
    return Stream.of(password -> password, Mailer::new, password -> new Settings("mail", password), List::of,
        String::hashCode);
  }

  @ParameterizedTest
  @MethodSource("settings")
  void aFinalValueThatTheFactoryNowGivesOtherwiseIsASettingOrATerm(Function<String, Object> helper) {
    DictValue stored = start(durable(() -> new Shop(helper.apply("old secret"))), null);
    SharedVerticle changed = durable(() -> new Shop(helper.apply("new secret")));
    assertThatThrownBy(() -> start(changed, stored))
        .hasMessageContainingAll("another value than is stored", "without(", "storing(")
        .hasMessageNotContaining("secret");
    assertThat(start(changed.storing("helper", "Mailer.password"), stored)).isEqualTo(stored);
    assertThatCode(() -> start(changed.without("helper"), stored)).doesNotThrowAnyException();
  }

  static final class Session {
    final String id = UUID.randomUUID().toString();
    final long openedMs;
    final Instant opened;

    Session(long nowMs) {
      openedMs = nowMs;
      opened = Instant.ofEpochMilli(nowMs);
    }
  }

  @Test
  void aRandomIdAndATimeAreState() {
    DictValue stored = start(durable(() -> new Session(1_800_000_000_000L)), null);
    assertThat(start(durable(() -> new Session(1_800_000_005_000L)), stored)).isEqualTo(stored);
  }

  @Test
  void aFactoryRunsOnceIfNoFinalValueDiffers() {
    AtomicLong runs = new AtomicLong();
    SharedVerticle counted = durable(() -> new Shop("run " + Math.min(0, runs.incrementAndGet())));
    start(counted, start(counted, null));
    assertThat(runs).hasValue(2);
  }

  @Test
  void aHandedRepositoryThatIsDeclaredAsStateGetsItsDataBack() {
    Map<String, String> before = new HashMap<>(Map.of("ann", "tea"));
    DictValue stored = start(durable(() -> new Shop(before)).storing("helper"), null);
    Map<String, String> after = new HashMap<>();
    start(durable(() -> new Shop(after)).storing("helper"), stored);
    assertThat(after).isEqualTo(before);
  }

  @Test
  void rebuildingNeedsAHookAndAFieldOfThatName() {
    assertThatThrownBy(() -> start(durable(Names::new).rebuilding("taken"), null)).hasMessageContaining("afterRestore");
    assertThatThrownBy(() -> start(declaring(durable(Names::new), "rebuilding", "token"), null))
        .hasMessageContaining("has no field 'token'; correct the name in rebuilding()");
  }
}
