package io.holdfast.actor.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.HostInside;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The restore of one key changes nothing that the factory gives to other keys. */
class SharedByKeysTest extends HostPerTest {
  static final class Tariff {
    private long fee = 1;

    @Override
    public String toString() {
      return "fee " + fee;
    }
  }

  static final class Fees extends HashMap<String, Long> {
    private static final long serialVersionUID = 1;
  }

  static final class Settings {
    private final List<Long> fees = new ArrayList<>(List.of(1L));

    @Override
    public String toString() {
      return "fees " + fees;
    }
  }

  public static final class Account {
    private final Object given;
    private int calls;

    Account(Object given) {
      this.given = given;
    }

    public String show() {
      calls++;
      return textOf(given);
    }
  }

  /** @param wrap makes what one instance holds of the shared object */
  record Case<T>(T shared, Consumer<T> change, Function<T, Object> wrap) {
    Case(T shared, Consumer<T> change) {
      this(shared, change, same -> same);
    }

    Object given() {
      return wrap.apply(shared);
    }

    void changeIt() {
      change.accept(shared);
    }
  }

  private static String textOf(Object given) {
    return given instanceof long[] numbers ? Arrays.toString(numbers) : given.toString();
  }

  static Stream<Case<?>> cases() {
    Map<String, Long> sorted = new TreeMap<>(Comparator.comparing((String name) -> name.length()));
    sorted.putAll(Map.of("aa", 1L, "b", 2L));
    Fees fees = new Fees();
    fees.put("wire", 1L);
    return Stream.of(new Case<>(new Tariff(), tariff -> tariff.fee = 2),
        new Case<>(sorted, map -> map.put("ccc", 3L)),
        new Case<>(fees, map -> map.put("wire", 2L)),
        new Case<>(new Settings(), settings -> settings.fees.add(2L)),
        new Case<>(new long[] {1}, numbers -> numbers[0] = 2),
        new Case<>(new AtomicLong(1), AtomicLong::incrementAndGet),
        new Case<>(new ArrayList<>(List.of("a")), list -> list.add("b"), Collections::unmodifiableList));
  }

  private Value show(String key) {
    return await(objects.call("account/" + key, "show"));
  }

  private void unloadAll() {
    await(HostInside.extension(host).unloadAll());
  }

  public static final class Basket {
    private final List<String> items;

    Basket(List<String> items) {
      this.items = items;
    }

    public int add(String item) {
      items.add(item);
      return items.size();
    }
  }

  @Test
  void aNewKeyChangesOnlyItsOwnCopy() {
    List<String> gifts = new ArrayList<>(List.of("card"));
    await(vertx.deployVerticle(SharedVerticle.perKey("basket", Basket.class, key -> new Basket(gifts))
        .storing("items")));
    assertThat(await(objects.call("basket/ann", "add", "tea"))).isEqualTo(Value.of(2));
    assertThat(await(objects.call("basket/bob", "add", "jam"))).isEqualTo(Value.of(2));
    assertThat(gifts).containsExactly("card");
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aKeyGetsItsOwnCopyBack(Case<?> of) {
    SharedVerticle accounts = SharedVerticle.perKey("account", Account.class, key -> new Account(of.given()));
    assertThat(failureOf(vertx.deployVerticle(accounts))).hasMessageContainingAll("its field given", "without(");
    accounts = accounts.storing("given");
    String first = await(vertx.deployVerticle(accounts));
    Value before = show("ann");
    await(vertx.undeploy(first));
    of.changeIt();
    String now = textOf(of.given());
    await(vertx.deployVerticle(accounts));

    for (int restores = 0; restores < 3; restores++) {
      assertThat(show("ann")).isEqualTo(before);
      assertThat(textOf(of.given())).isEqualTo(now);
      assertThat(show("bob")).isEqualTo(Value.of(now)).isNotEqualTo(before);
      unloadAll();
    }
  }

  @Test
  void aDependencyThatIsLeftOutIsShared() {
    Tariff tariff = new Tariff();
    await(vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account(tariff))
        .without("given")));
    show("ann");
    unloadAll();
    tariff.fee = 2;
    assertThat(show("ann")).isEqualTo(Value.of("fee 2"));
  }

  @Test
  void aFactoryThatReturnsOneInstanceIsRefused() {
    Account only = new Account("text");
    assertThat(failureOf(vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> only))))
        .hasMessageContaining("the same instance twice");
  }
}
