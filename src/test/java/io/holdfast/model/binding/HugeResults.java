package io.holdfast.model.binding;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.collect.ContiguousSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import reactor.core.publisher.Flux;

/** A plain class that returns each kind of result that no heap can hold. */
public class HugeResults {
  private static final String TEXT = "x".repeat(1 << 20);
  private static final Set<Integer> NUMBERS = ContiguousSet.closedOpen(0, Integer.MAX_VALUE);

  /** An {@code Iterable} is a value only where it is declared as one. */
  record Endless(Iterable<?> items) { }

  record Fork(Object left, Object right) { }

  record Renamed(@JsonProperty("other") Object part) { }

  enum HugeKind {
    ENDLESS_NUMBERS(() -> endless(System::nanoTime)),
    ENDLESS_NULLS(() -> endless(() -> null)),
    ENDLESS_MAPS(() -> endless(Map::of)),
    ENDLESS_TEXTS(() -> endless(() -> "€".repeat(1_000))),
    ENDLESS_VALUES(() -> endless(() -> Value.list(Value.of(new byte[10_000])))),
    LEFT_TO_JACKSON(FormattedItems::new),
    FILTERED_MAP(FilteredEntries::new),
    COPIES(() -> Collections.nCopies(Integer.MAX_VALUE, 1)),
    NESTED_COPIES(() -> Collections.nCopies(100_000, new int[100_000])),
    POWER_SET(() -> Sets.powerSet(ContiguousSet.closedOpen(0, 24))),
    PRODUCT(() -> Lists.cartesianProduct(Collections.nCopies(24, List.of(1, 2)))),
    RANGE(() -> NUMBERS),
    MAP(() -> Maps.asMap(ContiguousSet.closedOpen(0, 30_000_000), key -> key)),
    DOUBLING_LISTS(() -> doubling(part -> List.of(part, part))),
    DOUBLING_RECORDS(() -> doubling(part -> new Fork(part, part))),
    DOUBLING_KEYS(() -> Collections.singleton(doubling(part -> new Fork(part, part)))),
    DOUBLING_PAIRS(() -> doubling(part -> Map.entry(part, part))),
    DOUBLING_JSON(() -> doubling(part -> JsonObject.of("left", part, "right", part))),
    NEW_BEANS(() -> new Sprout(50)),
    SHARED_TEXT(() -> Collections.nCopies(100_000, TEXT)),
    SHARED_BYTES(() -> Collections.nCopies(400, new byte[1 << 20]));

    final Supplier<Object> maker;

    HugeKind(Supplier<Object> maker) {
      this.maker = maker;
    }
  }

  static class FormattedItems {
    @JsonFormat
    public final Iterable<?> items = endless(System::nanoTime).items();
  }

  static class FilteredEntries {
    @JsonIgnoreProperties("pin")
    public final Map<Integer, Integer> entries = Maps.asMap(NUMBERS, key -> key);
  }

  static class Sprout {
    private final int depth;

    Sprout(int depth) {
      this.depth = depth;
    }

    public Sprout getLeft() {
      return depth == 0 ? null : new Sprout(depth - 1);
    }

    public Sprout getRight() {
      return getLeft();
    }
  }

  static class Crate {
    public Object part;
  }

  static class Burdened extends RuntimeException {
    private static final long serialVersionUID = 1;
    public final int code = 7;
    public Object part;
  }

  /** A child. */
  public interface Offshoot {
    Future<Object> later(HugeKind kind);
  }

  private int runs;

  private static Endless endless(Supplier<Object> item) {
    Iterable<Object> items = () -> Stream.generate(item).iterator();
    return new Endless(items);
  }

  private static Object doubling(UnaryOperator<Object> level) {
    return Stream.iterate(1, level).skip(50).findFirst().orElseThrow();
  }

  public int runs() {
    return runs;
  }

  /** Clients read the operation of this name in pages if a dict refuses it. */
  public Object values(HugeKind kind) {
    runs++;
    return kind.maker.get();
  }

  public Iterable<?> iterable(HugeKind kind) {
    Object part = values(kind);
    return part instanceof Endless endless ? endless.items() : List.of(part);
  }

  public Fork inRecord(HugeKind kind) {
    return new Fork(1, values(kind));
  }

  public Renamed inAnnotatedRecord(HugeKind kind) {
    return new Renamed(values(kind));
  }

  public Crate inBean(HugeKind kind) {
    Crate crate = new Crate();
    crate.part = values(kind);
    return crate;
  }

  public Optional<Object> inOptional(HugeKind kind) {
    return Optional.of(values(kind));
  }

  public Future<Object> later(HugeKind kind) {
    return Future.succeededFuture(values(kind));
  }

  public Iterator<?> iterator(HugeKind kind) {
    return iterable(kind).iterator();
  }

  public Stream<?> stream(HugeKind kind) {
    return StreamSupport.stream(iterable(kind).spliterator(), false);
  }

  public Future<Stream<?>> laterStream(HugeKind kind) {
    return Future.succeededFuture(stream(kind));
  }

  public Flux<?> publisher(HugeKind kind) {
    return Flux.fromStream(stream(kind).map(Optional::ofNullable));
  }

  public Offshoot child() {
    return this::later;
  }

  public void tell(HugeKind kind, Consumer<Object> listener) {
    listener.accept(values(kind));
    listener.accept("next");
  }

  void removeListener(Consumer<Object> listener) {
    // it keeps none
  }

  public void fail(HugeKind kind) {
    Burdened failure = new Burdened();
    failure.part = values(kind);
    throw failure;
  }

  public Sprout bottomless() {
    return new Sprout(-1);
  }

  public List<String> megabytes(int count) {
    return Collections.nCopies(count, TEXT);
  }

  public List<Integer> numbers(int count) {
    return ContiguousSet.closedOpen(0, count).asList();
  }
}
