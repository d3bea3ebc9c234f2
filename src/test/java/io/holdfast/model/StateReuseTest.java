package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.FactObject;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.Seeds;
import io.holdfast.model.StateModel.Written;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StateJson;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An operation converts and encodes only what it has changed in a state, and gets what it would get without that. */
class StateReuseTest {
  private static final List<String> TEXTS = List.of("", "a", "$b", "\"{", "ü€", "😀", "\ud800", "x".repeat(9_000));
  private static final List<Double> RATES = List.of(0.0, -0.0, 1.0, 0.1, Double.NaN);

  record Price(BigDecimal amount, Optional<Instant> until) { }

  record Line(String sku, long quantity, double rate, Price price) { }

  sealed interface Event { }

  record Said(String text) implements Event { }

  record Left() implements Event { }

  record Order(List<Line> lines, Date at, byte[] seal) { }

  record Shop(double rate, Line last, List<Line> lines, Deque<Event> events, List<Order> orders,
      Map<String, Line> bySku, Map<Long, List<Line>> byDay) { }

  static final class Careful {
  }

  /** Takes a state through operations, as an actor does. */
  private static final class Operations<S> {
    final StateModel form;
    Written last;

    Operations(Class<?> actor, S first) {
      form = StateModel.ofActor(actor, first.getClass());
      last = form.requireStorable(form.writeFirst(() -> first));
    }

    /** Returns true if the state has to be stored. */
    @SuppressWarnings("unchecked") // the record is that of the first state
    boolean run(UnaryOperator<S> operation) {
      Written next = form.forNext(last, true);
      Written before = next != null ? next : load();
      S left = operation.apply((S) before.state());
      String plain = ValueJson.toText(StateModel.toValue(left));
      Written after = form.write(() -> left, before);
      assertThat(ValueJson.toText(after.parts())).isEqualTo(plain);
      assertThat(after.isSameAs(before))
          .isEqualTo(plain.equals(ValueJson.toText(before.parts())) && after.sorted().equals(before.sorted()));
      last = after.isSameAs(before) ? after : form.requireStorable(after);
      return !after.isSameAs(before);
    }

    Written load() {
      Object[] read = new Object[1];
      form.read(1, last.parts(), last.sorted(), List.of(), null, record -> read[0] = record);
      return form.write(() -> read[0]);
    }
  }

  private final Random random = Seeds.random(77);

  @Test
  void randomOperationsStoreWhatThePlainConversionStores() {
    Operations<Shop> shop = new Operations<>(Careful.class, new Shop(0, null, List.of(), new ArrayDeque<>(), List.of(),
        Map.of(), new TreeMap<>()));
    for (int step = 0; step < 300; step++) {
      String stored = ValueJson.toText(shop.last.parts());
      shop.run(state -> {
        assertThat(ValueJson.toText(StateModel.toValue(state))).isEqualTo(stored);
        assertThat(state.byDay()).isInstanceOf(TreeMap.class);
        return change(state);
      });
      StateSet fact = new StateSet(1, shop.last.parts());
      StateSet plain = new StateSet(1, (DictValue) ValueJson.fromBytes(ValueJson.toBytes(fact.state())));
      assertThat(json(fact)).isEqualTo(json(plain));
      assertThat(ActorData.weigh(fact)).isEqualTo(ActorData.weigh(plain));
      if (random.nextInt(20) == 0) { // as after a failure
        shop.last = shop.load();
      }
    }
  }

  private static String json(StateSet fact) {
    return new String(FactObject.STORED.facts().encode(fact), StandardCharsets.ISO_8859_1);
  }

  private Shop change(Shop shop) {
    switch (random.nextInt(10)) {
      case 0 -> {
        return new Shop(any(RATES), random.nextBoolean() ? shop.last() : line(), List.copyOf(
            shop.lines().stream().filter(line -> line != null).toList()), shop.events(), shop.orders(), shop.bySku(),
            shop.byDay());
      }
      case 1, 2, 3 -> edit(shop.lines(), () -> random.nextInt(15) == 0 ? null : line());
      case 4 -> {
        shop.events().add(random.nextBoolean() ? new Said(any(TEXTS)) : new Left());
        if (shop.events().size() > 4) {
          shop.events().remove();
        }
      }
      case 5 -> edit(shop.orders(), () -> new Order(new ArrayList<>(), new Date(0), new byte[1]));
      case 6 -> shop.orders().stream().findFirst().ifPresent(order -> {
        switch (random.nextInt(3)) {
          case 0 -> order.at().setTime(random.nextInt(3));
          case 1 -> order.seal()[0]++;
          default -> edit(order.lines(), this::line);
        }
      });
      case 7 -> shop.bySku().compute(any(TEXTS), (sku, line) -> random.nextBoolean() ? shop.last() : line());
      case 8 -> edit(shop.byDay().computeIfAbsent((long) random.nextInt(3), day -> new ArrayList<>()), this::line);
      default -> { } // it only reads
    }
    return shop;
  }

  private <T> void edit(List<T> items, Supplier<T> fresh) {
    int index = random.nextInt(Math.max(1, items.size()));
    switch (items.isEmpty() ? 0 : items.size() > 8 ? 1 : random.nextInt(7)) {
      case 1 -> items.remove(index);
      case 2 -> items.set(index, fresh.get());
      case 3 -> Collections.rotate(items, 1);
      case 4 -> Collections.swap(items, index, random.nextInt(items.size()));
      case 5 -> items.add(index, items.get(index) instanceof Line ? items.get(index) : fresh.get());
      default -> items.add(random.nextInt(items.size() + 1), fresh.get());
    }
  }

  private Line line() {
    return new Line(any(TEXTS.subList(0, TEXTS.size() - 1)), random.nextBoolean() ? 1 : random.nextLong(), any(RATES),
        new Price(BigDecimal.valueOf(10, random.nextInt(2)),
            Optional.of(Instant.ofEpochSecond(1, 1)).filter(time -> random.nextBoolean())));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  record Counted(int number) {
    static final AtomicInteger USES = new AtomicInteger();

    Counted {
      USES.incrementAndGet();
    }

    @Override
    public int number() {
      USES.incrementAndGet();
      return number;
    }
  }

  record Many(List<Counted> list, Map<Integer, Counted> map) { }

  @Test
  void aRecordThatStaysIsNeitherReadNorMadeAgain() {
    Map<Integer, Counted> map = new LinkedHashMap<>();
    IntStream.range(0, 100).forEach(number -> map.put(number, new Counted(number)));
    StateModel form = StateModel.ofActor(Careful.class, Many.class);
    Written before = form.forNext(form.writeFirst(() -> new Many(List.copyOf(map.values()), map)), true);
    Many state = (Many) before.state();
    state.list().remove(0);
    state.list().add(new Counted(100));
    Counted.USES.set(0);

    form.forNext(form.requireStorable(form.write(() -> state, before)), true);

    assertThat(Counted.USES).as("the new record is read once, and copied once").hasValue(2);
  }

  record Grows(int number) {
    Grows {
      number++;
    }
  }

  record Lax(int id, Optional<String> note) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Lax that && id == that.id;
    }

    @Override
    public int hashCode() {
      return id;
    }
  }

  record Odd(List<Grows> grows, List<Lax> lax, List<Price> prices) { }

  @Test
  void aRecordThatWouldComeBackChangedIsRefused() {
    Operations<Odd> odd = new Operations<>(Careful.class, new Odd(List.of(), List.of(), List.of()));
    BigDecimal ofSubclass = new BigDecimal(1) { };

    assertThatThrownBy(() -> odd.run(state -> new Odd(List.of(new Grows(1)), List.of(), List.of())))
        .isInstanceOf(Failed.class).hasMessageContaining("Grows.number would come back changed");
    assertThatThrownBy(() -> odd.run(state -> new Odd(List.of(), List.of(),
        List.of(new Price(ofSubclass, Optional.empty()))))).hasMessageContaining("would come back as a");
  }

  @Test
  void theNextOperationGetsARecordAsItWillBeAfterUnloading() {
    Operations<Odd> odd = new Operations<>(Careful.class, new Odd(List.of(), List.of(), List.of()));

    odd.run(state -> new Odd(List.of(), List.of(new Lax(1, null)), List.of(new Price(BigDecimal.ONE, null))));

    Odd next = (Odd) odd.form.forNext(odd.last, true).state();
    assertThat(next.lax().get(0).note()).isEmpty();
    assertThat(next.prices().get(0).until()).isEmpty();
  }

  @Test
  void aListThatAnEarlierOperationHasKeptCannotChangeTheState() {
    Operations<Many> many = new Operations<>(Careful.class, new Many(List.of(), Map.of()));
    List<Counted> kept = new ArrayList<>(List.of(new Counted(1)));
    many.run(state -> new Many(kept, Map.of()));

    kept.set(0, new Counted(2));

    assertThat(many.run(state -> state)).isFalse();
    assertThat(ValueJson.toText(many.last.parts())).isEqualTo("{\"list\":[{\"number\":1}],\"map\":{}}");
  }

  record Open(Value any) { }

  @Test
  void aChangeInTheListOfAValueIsStored() {
    List<Value> items = new ArrayList<>();
    StateModel form = StateModel.ofActor(Careful.class, Open.class);
    Written before = form.write(() -> new Open(new ListValue(items)));

    items.add(Value.of(1));

    assertThat(form.write(before::state, before).isSameAs(before)).isFalse();
  }

  record Named(@JsonProperty("n") int number) { }

  record Annotated(Named named, List<Said> said) { }

  @Test
  void annotationsApplyBesideRecordsThatAreReused() {
    Operations<Annotated> notes = new Operations<>(Careful.class, new Annotated(new Named(1), List.of(new Said("a"))));

    assertThat(notes.run(state -> new Annotated(new Named(2), state.said()))).isTrue();
    assertThat(notes.run(state -> state)).isFalse();
    assertThat(ValueJson.toText(notes.last.parts())).isEqualTo("{\"named\":{\"n\":2},\"said\":[{\"text\":\"a\"}]}");
  }

  record Chat(List<Said> said) { }

  @Test
  void recordsThatAreReusedCountTowardsTheLimitOnSize() {
    Said half = new Said("x".repeat(StateModel.MOST_BYTES / 2));
    Operations<Chat> chat = new Operations<>(Careful.class, new Chat(List.of(half)));

    assertThatThrownBy(() -> chat.run(state -> new Chat(List.of(state.said().get(0), state.said().get(0)))))
        .isInstanceOf(TooLarge.class);
  }

  @Test
  void recordsThatAreReusedCountTowardsTheLimitOnNesting() {
    DictValue parts = new Operations<>(Careful.class, new Chat(List.of(new Said("a")))).last.parts();

    assertThat(StateJson.encode(parts, ValueJson.MAX_DEPTH - 3, null)).isNotEmpty();
    assertThatThrownBy(() -> StateJson.encode(parts, ValueJson.MAX_DEPTH - 2, parts))
        .isInstanceOf(MalformedValue.class);
  }
}
