package io.holdfast.model.fields;

import static io.holdfast.model.fields.DurableFieldsTest.restored;
import static io.holdfast.model.fields.DurableFieldsTest.stored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.TreeMultimap;
import io.holdfast.model.fields.DurableFieldsTest.Box;
import java.io.ObjectInputStream;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A field that is not stored must not make a copy differ in silence. */
class TransientFieldsTest {
  static Stream<Supplier<Multimap<String, Integer>>> multimaps() {
    return Stream.of(ArrayListMultimap::create, HashMultimap::create, TreeMultimap::create);
  }

  @ParameterizedTest
  @MethodSource("multimaps")
  @SuppressWarnings("unchecked")
  void aCachedViewOfALibraryStillShowsItsCollection(Supplier<Multimap<String, Integer>> factory) {
    Consumer<Multimap<String, Integer>> calls = map -> {
      map.put("a", 1);
      map.asMap();
    };
    Object nested = restored(Box::new, stored(Box::new,
        box -> calls.accept((Multimap<String, Integer>) (box.any = factory.get())))).any;
    for (Object each : List.of(nested, restored(factory, stored(factory, calls)))) {
      ((Multimap<String, Integer>) each).put("b", 2);
      assertThat(((Multimap<String, Integer>) each).asMap()).hasToString("{a=[1], b=[2]}");
    }
  }

  static final class Line {
    transient Order order;
  }

  static final class Order {
    final List<Line> lines = new ArrayList<>();
  }

  @Test
  void aTransientFieldRefersToAnObjectOnlyWhileThatIsInTheState() {
    Box box = new Box();
    DurableFields fields = new DurableFields(box, DurableFieldsTest.DECLARED);
    Line line = new Line();
    line.order = new Order();
    line.order.lines.add(line);
    box.any = line.order;
    Order copy = (Order) restored(Box::new, fields.changed()).any;
    assertThat(copy.lines.get(0).order).isSameAs(copy);

    box.any = line;
    assertThatThrownBy(fields::changed).hasMessageContaining("Line.order is not stored");
  }

  static final class View {
    final transient List<String> source;

    View(List<String> source) {
      this.source = source;
    }
  }

  static final class Receipt {
    final transient Order order;

    Receipt(Order order) {
      this.order = order;
    }
  }

  @Test
  void whatAConstructorWasGivenIsNotReplacedWithSomethingEmpty() {
    assertThatThrownBy(() -> stored(Box::new, box -> box.any = new View(new ArrayList<>(List.of("a")))))
        .hasMessageContaining("View.source").hasMessageContaining("no constructor");
    assertThatThrownBy(() -> stored(Box::new, box -> box.any = new Receipt(new Order())))
        .hasMessageContaining("Receipt.order").hasMessageContaining("no constructor");
  }

  static final class Seen {
    final List<String> ids = new ArrayList<>();
    transient Set<String> index = new HashSet<>();

    private void readObject(ObjectInputStream in) {
      index = new HashSet<>(ids);
    }
  }

  @Test
  void aFieldThatReadObjectWouldRebuildIsStored() {
    assertThat(restored(Seen::new, stored(Seen::new, seen -> seen.index.add("a"))).index).containsExactly("a");
  }

  static final class Cart implements AutoCloseable {
    final List<String> items = new ArrayList<>();

    @Override
    public void close() {
      items.clear();
    }
  }

  static final class Shop {
    final Cart cart = new Cart();
  }

  @Test
  void aClassIsNotLeftOutForHavingAMethodClose() {
    assertThat(restored(Shop::new, stored(Shop::new, shop -> shop.cart.items.add("a"))).cart.items)
        .containsExactly("a");
  }

  /** Puts a constant in place of null, as the tables of several libraries do. */
  static final class Table extends AbstractSet<Object> {
    private static final Object NULL = new Object();
    final Object[] buckets = new Object[64];

    @Override
    public boolean add(Object key) {
      buckets[(key == null ? NULL : key).hashCode() & 63] = key == null ? NULL : key;
      return true;
    }

    @Override
    public Iterator<Object> iterator() {
      return Stream.of(buckets).filter(key -> key != null).map(key -> key == NULL ? null : key).iterator();
    }

    @Override
    public int size() {
      return (int) Stream.of(buckets).filter(key -> key != null).count();
    }
  }

  @Test
  void aConstantThatIsHashedByItsIdentityIsRefusedInALibrarysTable() {
    assertThatThrownBy(() -> stored(Table::new, table -> table.add(null)))
        .hasMessageContaining("buckets[]").hasMessageContaining("differs in the next JVM");
  }
}
