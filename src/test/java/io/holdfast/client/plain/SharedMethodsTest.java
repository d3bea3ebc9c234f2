package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Await;
import io.holdfast.model.Arguments;
import io.holdfast.model.Names;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which methods of a plain class are shared, which overload runs, and what callers get. */
class SharedMethodsTest extends WithHost {
  public record Point(int x, int y) {}

  public record Price(String currency, long cents) {}

  public static class Printer {
    public String print(int value) {
      return "int";
    }

    public String print(long value) {
      return "long";
    }

    public String print(double value) {
      return "double";
    }

    public String print(boolean value) {
      return "boolean";
    }

    public String print(char value) {
      return "char";
    }

    public String print(String value) {
      return "String";
    }

    public String print(Object value) {
      return "Object";
    }

    public String print(int[] value) {
      return "int[]";
    }

    public String print(String[] value) {
      return "String[]";
    }

    public String print(Point value) {
      return "Point";
    }

    public String print(Price value) {
      return "Price";
    }

    public String print(int value, int width) {
      return "two";
    }

    public String print(Thread listener) {
      return "listener";
    }

    public String pair(String first, Object second) {
      return "first";
    }

    public String pair(Object first, String second) {
      return "second";
    }

    public String join(String glue, String... parts) {
      return String.join(glue, parts);
    }
  }

  interface PrinterView {
    Future<String> print(long value);

    Future<String> print(char value);

    Future<String> print(Object value);

    Future<String> pair(Object first, String second);
  }

  public static class NoSuchBook extends Exception {
    NoSuchBook(String title) {
      super("no '" + title + "' here");
    }
  }

  public interface Shelf {
    Shelf add(String title);

    Stream<String> titles();

    CompletableFuture<Integer> count();

    CompletionStage<Void> burn();

    String read(String title) throws NoSuchBook;

    void onChange(Predicate<String> listener);

    int drop();
  }

  public static class Books implements Shelf {
    private final List<String> titles = new ArrayList<>();
    private int closedStreams;

    @Override
    public Books add(String title) {
      titles.add(title);
      return this;
    }

    @Override
    public Stream<String> titles() {
      return titles.stream().onClose(() -> closedStreams++);
    }

    @Override
    public CompletableFuture<Integer> count() {
      return CompletableFuture.supplyAsync(titles::size);
    }

    @Override
    public CompletionStage<Void> burn() {
      return CompletableFuture.runAsync(() -> titles.remove(9));
    }

    @Override
    public String read(String title) throws NoSuchBook {
      throw new NoSuchBook(title);
    }

    @Override
    public void onChange(Predicate<String> listener) {
      titles.removeIf(listener);
    }

    @Override
    public int drop() {
      return closedStreams;
    }
  }

  interface ShelfView {
    Future<ShelfView> add(String title);

    Future<List<String>> titles();

    Future<Integer> drop();
  }

  /** The same rule holds however a class is shared. */
  enum Sharing { VERTICLE, INSTANCE, CLASS, WORKER }

  private String share(Sharing way, Class<?> type, String... exposed) throws Exception {
    String name = (way + "_" + type.getSimpleName() + exposed.length).toLowerCase(Locale.ROOT);
    switch (way) {
      case VERTICLE -> name = share(type.getConstructor().newInstance(), exposed);
      case INSTANCE -> await(host().deployPlain(name, type.getConstructor().newInstance(), exposed));
      case CLASS -> host().register(ObjectType.ofPlainClass(name, type, Set.of(exposed)));
      case WORKER -> await(Workers.attach(objects).offer(name, type, exposed));
    }
    if (way == Sharing.CLASS || way == Sharing.WORKER) {
      await(objects.host().create(name, Optional.of(name), DictValue.of()));
    }
    return name;
  }

  @ParameterizedTest
  @EnumSource
  void theBestFitRunsUnlessAJavaCallerNamesAnOverload(Sharing way) throws Exception {
    String name = share(way, Printer.class);
    Map.of(7, "int", 1L << 40, "long", 0.5, "double", true, "boolean", "x", "String", List.of(1), "int[]",
        List.of("x"), "String[]", new Point(1, 2), "Point", new Price("EUR", 5), "Price", List.of(1, "x"), "Object")
        .forEach((argument, chosen) -> assertThat(call(name, "print", argument)).isEqualTo(chosen));
    assertThat(call(name, "print", 1, 2)).isEqualTo("two");
    assertThat(await(objects.call(name, "print", Arguments.named(DictValue.of("width", 1, "value", 2)))))
        .isEqualTo(Value.of("two"));
    assertThat(List.of(call(name, "join", "-"), call(name, "join", "-", "a"), call(name, "join", "-", "a", "b"),
        call(name, "join", "-", List.of("a", "b")))).containsExactly("", "a", "a-b", "a-b");
    assertThatThrownBy(() -> call(name, "pair", "a", "b"))
        .hasMessageContaining("equally well: pair(Object,String), pair(String,Object).");
    assertThatThrownBy(() -> call(name, "print", 1, 2, 3)).hasMessageContaining("no overload for (int, int, int)")
        .hasMessageContaining("print(int,int)").hasMessageContaining("print(Thread) is not shared");

    PrinterView view = objects.existing(PrinterView.class, name);
    assertThat(Stream.of(view.print(7L), view.print('x'), view.print((Object) 7), view.pair("a", "b"))
        .map(Await::await)).containsExactly("long", "char", "Object", "second");
    assertThatThrownBy(() -> await(objects.call(name, "print", Arguments.positional(Value.none())
        .forOverload("Thread")))).isInstanceOf(NoSuchOperation.class);
  }

  @ParameterizedTest
  @EnumSource
  void aCallerUsesTheInterfaceOfTheClass(Sharing way) throws Exception {
    String name = share(way, Books.class);
    Shelf shelf = objects.blocking().existing(Shelf.class, name);
    ShelfView view = objects.existing(ShelfView.class, name);
    assertThat(shelf.add("Emma").add("Ulysses")).isSameAs(shelf);
    assertThat(await(view.add("Dune"))).isSameAs(view);
    assertThat(shelf.titles()).containsExactly("Emma", "Ulysses", "Dune").isEqualTo(await(view.titles()));
    assertThat(shelf.count().join()).isEqualTo(3);
    assertThatThrownBy(shelf.burn().toCompletableFuture()::join).hasCauseInstanceOf(IndexOutOfBoundsException.class);
    assertThatThrownBy(() -> shelf.read("Emma")).isInstanceOf(NoSuchBook.class).hasMessage("no 'Emma' here");

    assertThat(shelf.drop()).as("the streams that were closed").isEqualTo(2).isEqualTo(await(view.drop()));

    String why = "on_change(java.util.function.Predicate) is not shared: parameter 'listener'";
    assertThatThrownBy(() -> shelf.onChange(null)).isInstanceOf(NoSuchOperation.class).hasMessageContaining(why);
    assertThatThrownBy(() -> call(name, "on_change", 1)).isInstanceOf(NoSuchOperation.class).hasMessageContaining(why);
    assertThat(((Map<?, ?>) detail(name, "left_out")).keySet())
        .isEqualTo(Set.of("on_change(java.util.function.Predicate)"));
  }

  @ParameterizedTest
  @EnumSource
  void theMethodsCanBeRestricted(Sharing way) throws Exception {
    String name = share(way, ArrayList.class, "add", "size");
    assertThat(detail(name, "operations")).isEqualTo(List.of("add", "size"));
    assertThat(call(name, "add", "one")).isEqualTo(true);
    assertThatThrownBy(() -> call(name, "clear")).isInstanceOf(NoSuchOperation.class);
  }

  @Test
  void theFirstExampleOfTheManualRuns() throws IOException {
    Vertx vertx = vertx();
    vertx.deployVerticle(SharedVerticle.ofPlain("scores", new TreeMap<String, Long>())).await();

    NavigableMap<String, Long> scores = objects.blocking().existing(NavigableMap.class, "scores", String.class,
        Long.class);
    scores.put("ann", 7L);
    String first = scores.firstKey();
    assertThat(first).isEqualTo("ann");
    assertThat(Path.of("src/test/java/io/holdfast/client/plain/SharedMethodsTest.java")).content(StandardCharsets.UTF_8)
        .containsIgnoringWhitespaces(Files.readString(Path.of("docs/plain-classes.md")).split("```(java)?")[1]);
  }

  @Test
  void theOptionsChooseAConstructor() {
    host().register(ObjectType.ofPlainClass("atomic", AtomicLong.class, Set.of()));
    await(objects.host().create("atomic", Optional.of("seven"), DictValue.of("arg0", 7)));
    assertThat(call("seven", "increment_and_get")).isEqualTo(8L);
    assertThatThrownBy(() -> await(objects.host().create("atomic", Optional.of("x"), DictValue.of("value", 7))))
        .hasMessageContaining("AtomicLong(), AtomicLong(long arg0)");
  }

  @Test
  void aCollectionKeepsTheClassesOfItsContents() {
    List<Integer> numbers = new ArrayList<>(List.of(5, 1, 0));
    List<Integer> list = objects.blocking().existing(List.class, share(numbers), Integer.class);
    assertThat(list.remove(Integer.valueOf(0))).isTrue();
    assertThat(list.remove(0)).isEqualTo(5);
    list.addAll(List.of(2, 3));
    assertThat(list.containsAll(List.of(1, 3))).isTrue();
    assertThat(list.toArray(new Integer[0])).containsExactly(1, 2, 3);
    assertThat(list.stream().mapToInt(each -> each).sum()).isEqualTo(6);
    assertThat(numbers).isEqualTo(List.of(1, 2, 3));
    assertThatThrownBy(() -> list.get(3)).isInstanceOf(IndexOutOfBoundsException.class);

    NavigableMap<Integer, Point> map = objects.blocking().existing(NavigableMap.class,
        share(new TreeMap<Integer, Point>() { }), Integer.class, Point.class);
    map.put(1, new Point(2, 3));
    assertThat(map.get(1)).isEqualTo(new Point(2, 3));
    assertThat(map.containsValue(new Point(2, 3))).isTrue();
    assertThat(map.floorEntry(9)).isEqualTo(Map.entry(1, new Point(2, 3)));
  }

  @Test
  void theContentsOfACollectionNeverChangeAnArgument() {
    Map.of(new Point(1, 2), Map.of("x", 3L, "y", 4L, "z", 5L), 1.5, 9_007_199_254_740_993L, Duration.ZERO, "PT5S")
        .forEach((first, added) -> {
          String name = share(new ArrayList<Object>(List.of(first)));
          call(name, "add", added);
          assertThat(call(name, "get", 1)).isEqualTo(added);
        });
  }

  @Test
  void computeEndsIfItsFunctionChangesTheValueOrValuesAreNeverEqual() {
    ConcurrentMap<String, List<String>> lists = objects.blocking().existing(ConcurrentMap.class,
        share(new ConcurrentHashMap<>()));
    lists.put("a", List.of("x"));
    int[] runs = {0};
    lists.compute("a", (key, list) -> {
      assertThat(++runs[0]).isOne();
      list.add("y");
      return list;
    });
    assertThat(lists.get("a")).containsExactly("x", "y");

    ConcurrentMap<String, byte[]> bytes = objects.blocking().existing(ConcurrentMap.class,
        share(new ConcurrentHashMap<>(Map.of("a", new byte[1]))));
    assertThatThrownBy(() -> bytes.merge("a", new byte[2], (old, given) -> given)).hasMessageContaining("equals");
  }

  @Test
  void aClassIsNotTakenForTheBuiltInTypeOfItsName() {
    assertThat(detail(share(new Semaphore(1)), "type")).isEqualTo("plain_semaphore");
  }

  @Test
  void theContentsOfTheJdksCollectionsAreReadWithoutAChange() {
    Map.of(new ArrayList<>(), "to_array", new TreeMap<>(), "entry_set", new AtomicLong(), "get")
        .forEach((instance, operation) -> {
          String name = share(instance);
          call(name, operation);
          assertThat(detail(name, "facts")).isEqualTo(0L);
        });
  }

  @Test
  void aCopyOfASortedViewHasTheOrderOfTheOriginal() {
    NavigableMap<String, Long> map = objects.blocking().existing(NavigableMap.class,
        share(new TreeMap<>(Map.of("a", 1L, "b", 2L, "c", 3L))), String.class, Long.class);
    assertThat(map.descendingKeySet()).containsExactly("c", "b", "a");
    assertThat(map.descendingMap().firstKey()).isEqualTo("c");
    assertThat(map.headMap("c").keySet()).containsExactly("a", "b");
  }

  @Test
  void aChangeOfACopyFailsInsteadOfVanishing() {
    String name = share(new ConcurrentHashMap<>());
    ConcurrentMap<String, Integer> map = objects.blocking().existing(ConcurrentMap.class, name, String.class,
        Integer.class);
    IntStream.range(0, 40).parallel().forEach(i -> map.merge("hits", 1, Integer::sum));
    assertThat(map.get("hits")).isEqualTo(40);
    Stream.<Runnable>of(map.keySet()::clear, map.values()::clear, () -> map.entrySet().iterator().next().setValue(0))
        .forEach(change -> assertThatThrownBy(change::run).isInstanceOf(UnsupportedOperationException.class));

    String queue = share(new LinkedBlockingQueue<>(List.of("job")));
    assertThatThrownBy(() -> call(queue, "drain_to", List.of())).hasMessageContaining("a copy");
    assertThat(call(queue, "size")).isEqualTo(1L);
    assertThatThrownBy(() -> call(share(new Random(1)), "next_bytes", new byte[8])).hasMessageContaining("a copy");
    assertThatThrownBy(() -> call(share(new ReentrantLock()), "lock")).hasMessageContaining("rlock");
  }

  @Test
  void anEndlessStreamFailsAtTheLimit() {
    String name = share(new Random(1));
    assertThatThrownBy(() -> call(name, "ints")).hasMessageContaining("more than 16777216 bytes");
    assertThat((List<?>) call(name, "ints", 3)).hasSize(3);
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
  public static class Plugin {
    public int size;
  }

  public static class Registry extends ArrayList<String> {
    public int install(List<Plugin> plugins) {
      return plugins.size();
    }

    public String load(Class<?> type) {
      return type.getName();
    }
  }

  @Test
  void neitherTheMethodsOfObjectNorClassNamesAreReached() {
    String name = share(new Registry());
    for (Method method : Object.class.getDeclaredMethods()) {
      assertThatThrownBy(() -> call(name, Names.snakeCase(method.getName()))).isInstanceOf(NoSuchOperation.class);
    }
    assertThatThrownBy(() -> call(name, "load", "java.lang.Thread")).isInstanceOf(NoSuchOperation.class);
    assertThatThrownBy(() -> call(name, "install", List.of(Map.of("@class", Plugin.class.getName()))))
        .isInstanceOf(NoSuchOperation.class).hasMessageContaining("name a class");
  }

  static class Base {
    public String inherited() {
      return "public";
    }
  }

  public static class Climber extends Base {
    public int count;

    public Climber up() {
      count++;
      return this;
    }
  }

  interface Upward {
    Upward up();
  }

  @Test
  void aClassWithoutOverloadsFollowsTheSameRules() {
    String name = share(new Climber());
    assertThat(call(name, "inherited")).isEqualTo("public");
    assertThat(call(name, "up")).isInstanceOf(RefValue.class);
    Upward fluent = objects.blocking().existing(Upward.class, name);
    assertThat(fluent.up()).isSameAs(fluent);
  }
}
