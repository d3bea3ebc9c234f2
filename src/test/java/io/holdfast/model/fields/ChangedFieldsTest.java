package io.holdfast.model.fields;

import static io.holdfast.model.fields.DurableFieldsTest.restored;
import static io.holdfast.model.fields.DurableFieldsTest.stored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Formerly;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One version of a class reads what another has stored. */
class ChangedFieldsTest {
  static final class Old {
    record Note(String text) {
    }

    static final class Item {
      final String name;
      int count;

      Item(String name) {
        this.name = name;
      }
    }

    int pay = 1000;
    final List<Item> items = new ArrayList<>();
    final List<Note> notes = new ArrayList<>();
    final Map<String, Integer> scores = new HashMap<>();
    long hits;
  }

  static final class New {
    record Note(String text, Optional<String> author, int stars) {
    }

    static final class Item {
      final String name;
      long count;
      List<String> tags = new ArrayList<>(List.of("new"));
      int length;

      Item(String name) {
        this.name = Objects.requireNonNull(name);
        length = name.length();
      }
    }

    final Map<String, List<String>> tagsByName = new HashMap<>();
    @Formerly("pay")
    long salary;
    String team = "none";
    final List<Item> items = new ArrayList<>();
    final List<Note> notes = new ArrayList<>();
    final Map<String, Long> scores = new TreeMap<>(Comparator.reverseOrder());
    final AtomicLong hits = new AtomicLong();
  }

  private static <T> DictValue next(Supplier<T> factory, DictValue state, Consumer<T> calls) {
    T instance = factory.get();
    DurableFields fields = new DurableFields(instance, DurableFieldsTest.DECLARED);
    fields.restore(state);
    calls.accept(instance);
    return fields.changed();
  }

  private static DictValue ofOld() {
    return stored(Old::new, old -> {
      old.pay = 1100;
      old.items.addAll(List.of(new Old.Item("pen"), new Old.Item("ink")));
      old.notes.add(new Old.Note("hi"));
      old.scores.putAll(Map.of("a", 1, "b", 2));
      old.hits = 3;
    });
  }

  @Test
  void aNewFieldHasTheValueOfTheConstructorAndOthersMayWiden() {
    New later = restored(New::new, ofOld());
    assertThat(List.of(later.salary, later.team, later.hits.get())).containsExactly(1100L, "none", 3L);
    assertThat(later.items.get(0).tags).containsExactly("new");
    assertThat(later.items.get(0).length).isEqualTo(3);
    assertThat(later.notes).containsExactly(new New.Note("hi", Optional.empty(), 0));
    assertThat(later.scores).containsExactly(Map.entry("b", 2L), Map.entry("a", 1L));
  }

  @Test
  void oldCodeKeepsWhatItDoesNotKnowAndFollowsARename() {
    DictValue ofNew = next(New::new, ofOld(), later -> {
      later.salary = 1200;
      later.team = "red";
      later.items.get(1).tags.add("blue");
      later.notes.set(0, new New.Note("hi", Optional.of("ann"), 5));
    });
    assertThat(new DurableFields(new Old(), DurableFieldsTest.DECLARED).restore(ofNew))
        .containsExactly("Item.length", "Item.tags", "Note.author", "Note.stars", "Old.tagsByName", "Old.team");
    New again = restored(New::new, next(Old::new, ofNew, old -> {
      old.pay += 1;
      old.items.remove(0);
    }));
    assertThat(List.of(again.salary, again.team)).containsExactly(1201L, "red");
    assertThat(again.items.get(0).tags).containsExactly("new", "blue");
    assertThat(again.notes.get(0).stars()).isEqualTo(5);
  }

  @Test
  void unknownFieldsThatShareAnObjectStillDoSoWhenItsFirstOwnerIsGone() {
    DictValue ofNew = next(New::new, ofOld(), later -> {
      later.items.get(1).tags = later.items.get(0).tags;
      later.items.add(new New.Item("cap"));
      later.items.get(2).tags = later.items.get(0).tags;
    });
    New again = restored(New::new, next(Old::new, ofNew, old -> old.items.remove(0)));
    assertThat(again.items.get(0).tags).isSameAs(again.items.get(1).tags).containsExactly("new");
  }

  static final class Cell {
    int number;
  }

  static final class Wide {
    Cell first;
    final List<Cell> cells = new ArrayList<>();
  }

  static final class Narrow {
    final List<Cell> cells = new ArrayList<>();
  }

  @Test
  void anUnknownFieldSeesTheChangesOfAnObjectThatItShares() {
    DictValue wide = stored(Wide::new, own -> own.cells.add(own.first = new Cell()));
    Wide changed = restored(Wide::new, next(Narrow::new, wide, narrow -> narrow.cells.get(0).number = 7));
    assertThat(changed.first).isSameAs(changed.cells.get(0)).extracting(cell -> cell.number).isEqualTo(7);
    assertThat(restored(Wide::new, next(Narrow::new, wide, narrow -> narrow.cells.remove(0).number = 8)).first.number)
        .isEqualTo(8);
  }

  enum Colour {
    @Formerly("ROUGE")
    RED
  }

  @Formerly("Square")
  static final class Tile {
    int side;
  }

  static final class Typed {
    int count;
    Colour colour;
    Object shape;
    Cell cell;
    List<Cell> cells;
    Map<String, Integer> scores;
    final Set<String> names = new HashSet<>();
  }

  private static Typed typed(String json) {
    return restored(Typed::new, (DictValue) ValueJson.fromText(json.replace('\'', '"')));
  }

  @Test
  void constantsAndClassesCanBeRenamed() {
    Typed read = typed("{'colour':'ROUGE','shape':{'@class':'a.Square','side':2}}");
    assertThat(read.colour).isEqualTo(Colour.RED);
    assertThat(((Tile) read.shape).side).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
      "{'count':'secret'}|its field count is declared as int, which cannot take what is stored: text",
      "{'count':3000000000}|its field count is declared as int",
      "{'count':1.5}|its field count is declared as int",
      "{'count':null}|its field count is declared as int, which cannot take what is stored: null",
      "{'count':[1]}|its field count is declared as int",
      "{'count':{'a':1}}|its field count is declared as int",
      "{'colour':'secret'}|its field colour has stored a constant that",
      "{'shape':{'@class':'a.Circle'}}|its field shape has stored a a.Circle, and there is no such class",
      "{'shape':{'@given':'clock'}}|its field shape refers to what the factory had put into the field clock",
      "{'shape':{'@static':'a.B.C'}}|its field shape refers to the constant a.B.C",
      "{'cell':{'@class':'java.lang.Thread'}}|its field cell is declared as",
      "{'cell':5}|its field cell is declared as",
      "{'cell':[]}|its field cell is declared as",
      "{'cells':[{'number':'secret'}]}|its field cells[].number is declared as int",
      "{'cells':{'number':1}}|its field cells is declared as java.util.List",
      "{'scores':[1]}|its field scores is declared as java.util.Map",
      "{'names':['secret','secret']}|its field names cannot take all stored items"})
  void aFieldThatNoLongerFitsIsNamed(String json, String why) {
    assertThatThrownBy(() -> typed(json)).isInstanceOf(UnfitField.class).hasMessageContaining(why)
        .hasMessageNotContaining("secret");
  }
}
