package io.holdfast.object.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.holdfast.host.SharedVerticle;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which static fields need a declaration. */
class StaticFieldsTest {
  static class Base {
    static long inherited;
  }

  static class Ids {
    private int next;
  }

  static class Item {
    static int nextId;
  }

  static class Changing extends Base {
    static final AtomicInteger ATOMIC = new AtomicInteger();
    static final LongAdder ADDER = new LongAdder();
    static final Map<String, String> CACHE = new ConcurrentHashMap<>();
    static final List<String> SHARED = Collections.synchronizedList(new ArrayList<>());
    static final StringBuilder TEXT = new StringBuilder();
    static final Ids IDS = new Ids();
    static final int[] counter = {0};
    static String current;
    final List<Object> items = new ArrayList<>(List.of(new Item()));
  }

  enum Colour {
    RED;

    static final Colour USUAL = RED;
  }

  record Price(int cents, List<String> tags) {}

  static class Driver {
    static final Driver NOBODY = new Driver();
    String name = "";
  }

  static class Constant {
    static final Logger LOG = LoggerFactory.getLogger(Constant.class);
    static final int MOST = 3;
    static final int[] PRIMES = {2, 3};
    static final Object LOCK = new Object();
    static final Duration PAUSE = Duration.ofSeconds(1);
    static final BigDecimal RATE = BigDecimal.TEN;
    static final Pattern WORD = Pattern.compile("\\w+");
    static final Random DICE = new Random(1);
    static final List<String> NAMES = List.of("a");
    static final List<String> DAYS = Arrays.asList("a");
    static final List<String> NONE = Collections.emptyList();
    static final Map<String, String> VIEW = Collections.unmodifiableMap(new HashMap<>());
    static final Comparator<String> ORDER = Comparator.comparing(String::length);
    static final Price FREE = new Price(0, List.of());
    static final Driver SPARE = new Driver();
    static Logger notFinal = LOG;
    final Colour colour = Colour.RED;
    final Driver driver = new Driver();

    void check() {
      assert colour != null; // which adds a synthetic field
    }
  }

  @StateVersion(1)
  static class Form implements StateForm<Form.State> {
    static int nextId;

    record State(int count) {}

    @Override
    public State state() {
      return new State(0);
    }

    @Override
    public void restore(State state) {
    }
  }

  private static <T> List<String> named(Class<T> type, Supplier<T> factory) {
    Throwable refusal = catchThrowable(() -> SharedVerticle.durable("any", type, factory).recipe().orElseThrow()
        .tryOut(0, null));
    return refusal == null ? List.of() : Pattern.compile("its field (\\S+) is static").matcher(refusal.getMessage())
        .results().map(found -> found.group(1)).toList();
  }

  @Test
  void thoseThatCanChangeAreNamedForTheClassAndForThoseInItsState() {
    assertThat(named(Changing.class, Changing::new)).containsExactlyInAnyOrder("inherited", "ATOMIC", "ADDER", "CACHE",
        "SHARED", "TEXT", "IDS", "counter", "current", "Item.nextId");
    assertThat(named(Form.class, Form::new)).containsExactly("nextId");
  }

  @Test
  void constantsAndLoggersAreNot() {
    assertThat(named(Constant.class, Constant::new)).isEmpty();
    assertThat(named(HashMap.class, HashMap::new)).isEmpty();
  }
}
