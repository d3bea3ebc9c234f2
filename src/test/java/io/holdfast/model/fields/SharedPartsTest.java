package io.holdfast.model.fields;

import static io.holdfast.model.fields.DurableFieldsTest.restored;
import static io.holdfast.model.fields.DurableFieldsTest.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A mutable object that is reachable twice stays one object, and two equal ones stay two. */
class SharedPartsTest {
  static Stream<Named<Supplier<Object>>> mutables() {
    return Stream.<Supplier<Object>>of(AtomicLong::new, AtomicInteger::new, AtomicBoolean::new, AtomicReference::new,
        LongAdder::new, DoubleAdder::new, () -> new AtomicLongArray(1), () -> new AtomicIntegerArray(1),
        StringBuilder::new, StringBuffer::new, () -> new Date(5), () -> new java.sql.Timestamp(5), BitSet::new,
        () -> new Semaphore(1), () -> new Random(1), Buffer::buffer, JsonObject::new, JsonArray::new,
        () -> new AbstractMap.SimpleEntry<>(1, 2), ArrayList::new, HashMap::new, TreeSet::new, ArrayDeque::new,
        () -> new byte[1], () -> new char[1], () -> new long[1], Places::new)
        .map(make -> Named.of(make.get().getClass().getSimpleName(), make));
  }

  static final class Places {
    Object first;
    Object second;
    Object other;
    final List<Object> items = new ArrayList<>();
  }

  @ParameterizedTest
  @MethodSource("mutables")
  void whetherTheFactoryOrACallHasMadeIt(Supplier<Object> make) {
    Supplier<Places> withFirst = () -> {
      Places places = new Places();
      places.first = make.get();
      return places;
    };
    for (Supplier<Places> factory : List.of(Places::new, withFirst)) {
      Places copy = restored(factory, stored(factory, places -> {
        places.first = places.first == null ? make.get() : places.first;
        places.second = places.first;
        places.items.add(places.first);
        places.other = make.get();
      }));
      assertThat(copy.first).isNotNull().isSameAs(copy.second).isSameAs(copy.items.get(0)).isNotSameAs(copy.other);
    }
  }

  static final class Quotas {
    final Map<String, AtomicLong> byUser = new HashMap<>();
  }

  /** Where its class is declared, an atomic is stored as a bare number, which has no place for an id. */
  @Test
  void aCounterThatTwoUsersShareCountsForBoth() {
    Quotas copy = restored(Quotas::new, stored(Quotas::new, quotas -> {
      AtomicLong ofTeam = new AtomicLong(3);
      quotas.byUser.putAll(Map.of("ann", ofTeam, "bob", ofTeam, "eve", new AtomicLong(3)));
    }));
    copy.byUser.get("ann").incrementAndGet();
    assertThat(Stream.of("bob", "eve").map(user -> copy.byUser.get(user).get())).containsExactly(4L, 3L);
  }
}
