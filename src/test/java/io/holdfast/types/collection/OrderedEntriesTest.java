package io.holdfast.types.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Seeds;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class OrderedEntriesTest {
  private final OrderedEntries entries = new OrderedEntries(new UndoLog());
  private final Map<Value, Value> model = new LinkedHashMap<>();

  private void put(Value key, Value value) {
    entries.put(key, value);
    model.put(key, value);
  }

  private void remove(Value key) {
    int entry = entries.find(key);
    assertThat(entry >= 0).isEqualTo(model.containsKey(key));
    if (entry >= 0) {
      entries.remove(entry);
      model.remove(key);
    }
  }

  private void isLikeTheModel() {
    List<Map.Entry<Value, Value>> found = new ArrayList<>();
    entries.forEach((key, value) -> found.add(Map.entry(key, value)));
    assertThat(found).isEqualTo(new ArrayList<>(model.entrySet()));
    assertThat(entries.size()).isEqualTo(model.size());
    model.forEach((key, value) -> assertThat(entries.value(entries.find(key))).isEqualTo(value));
    assertThat(entries.last()).isEqualTo(model.isEmpty() ? -1 : entries.find(found.get(found.size() - 1).getKey()));
  }

  @Test
  void offsetsAreFoundAmongGapsWhileEntriesComeAndGo() {
    Random random = Seeds.random(1);
    for (int round = 0; round < 40; round++) {
      for (int i = 0; i < 2_000; i++) {
        put(Value.of(random.nextInt(30_000)), Value.none());
        remove(Value.of(random.nextInt(30_000)));
      }
      List<Value> keys = List.copyOf(model.keySet());
      for (int place = keys.size() - 1; place >= 0; place -= 97) {
        assertThat(entries.key(entries.at(place))).isEqualTo(keys.get(place));
      }
    }
  }

  @Test
  void isAMapInOrderOfInsertionWhateverIsDoneToIt() {
    for (int seed = 0; seed < 20; seed++) {
      Random random = Seeds.random(seed);
      entries.clear();
      model.clear();
      int keys = 1 << random.nextInt(11);
      for (int i = 0; i < 4000; i++) {
        int growing = i / 500 % 2 == 0 ? 7 : 3;
        Value key = Value.of(random.nextInt(keys));
        if (random.nextInt(10) < growing) {
          put(key, Value.of(i));
        } else if (random.nextInt(4) > 0) {
          remove(key);
        } else if (entries.last() >= 0) {
          model.remove(entries.key(entries.last()));
          entries.remove(entries.last());
        }
        if (i % 97 == 0) {
          isLikeTheModel();
        }
      }
      isLikeTheModel();
    }
  }

  @Test
  void manyEntriesThatComeAtOneEndAndLeaveAtTheOther() {
    for (int i = 0; i < 50_000; i++) {
      put(Value.of("key " + i), Value.of(i));
      if (i >= 100) {
        remove(Value.of("key " + (i - 100)));
      }
    }
    isLikeTheModel();
  }

  @Test
  void isEmptyAgainAfterClear() {
    for (int round = 0; round < 3; round++) {
      for (int i = 0; i < 5 << 5 * round; i++) {
        put(Value.of(i), Value.none());
      }
      isLikeTheModel();
      entries.clear();
      model.clear();
      isLikeTheModel();
      assertThat(entries.find(Value.of(0))).isEqualTo(-1);
    }
  }

  /** Whatever was done is taken back from the last to the first, also when the entries got other numbers meanwhile. */
  @Test
  void changesAreTakenBackFromTheLastToTheFirst() {
    for (int seed = 0; seed < 60; seed++) {
      Random random = Seeds.random(seed);
      UndoLog log = new UndoLog();
      OrderedEntries some = seed % 2 == 0 ? new OrderedEntries(log) : OrderedEntries.ofKeys(log);
      int count = 1 << random.nextInt(8);
      for (int i = 0; i < count; i++) {
        some.put(Value.of(random.nextInt(300)), Value.of(i));
      }
      Deque<Runnable> undos = new ArrayDeque<>();
      Deque<String> states = new ArrayDeque<>();
      boolean mostlyRemoving = random.nextBoolean();
      for (int i = 0; i < 200; i++) {
        Value key = Value.of(random.nextInt(300));
        int entry = random.nextBoolean() ? some.last() : some.find(key);
        states.push(text(some));
        undos.push(log.begin());
        if (random.nextInt(60) == 0) {
          some.clear();
        } else if (random.nextInt(40) == 0) {
          while (some.size() > 3) {
            some.remove(some.last());
          }
        } else if (entry >= 0 && random.nextInt(10) < (mostlyRemoving ? 9 : 4)) {
          some.remove(entry);
        } else {
          some.put(key, Value.of(i));
        }
        log.end();
      }
      while (!undos.isEmpty()) {
        undos.pop().run();
        assertThat(text(some)).as("seed %d", seed).isEqualTo(states.pop());
        some.forEach((key, value) -> assertThat(some.key(some.find(key))).isSameAs(key));
      }
    }
  }

  private static String text(OrderedEntries some) {
    StringBuilder text = new StringBuilder().append(some.size());
    some.forEach((key, value) -> text.append(' ').append(key).append('=').append(value));
    for (int place = 0, entry = -1; place < some.size(); place++) {
      entry = some.after(entry, 0);
      assertThat(some.at(place)).isEqualTo(entry);
    }
    assertThat(some.at(some.size())).isEqualTo(-1);
    return text.toString();
  }
}
