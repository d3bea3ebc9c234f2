package io.holdfast.client;

import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.EntryPage;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The entries that an actor has under one name, by their keys. Each bound makes another stream, in which it replaces an
 * earlier bound of its kind. Null is no bound.
 *
 * <pre>{@code
 * objects.entries(event, "seats", Integer.class, String.class).from(100).before(200)
 *     .handler(seat -> System.out.println(seat.key() + ": " + seat.value()));
 * }</pre>
 *
 * <p>An entry that is there throughout comes once, with a value that it had meanwhile.
 *
 * @param <K> the class of the keys
 * @param <V> the class of the values
 */
public final class EntryStream<K, V> extends PagedStream<ActorEntry<K, V>, EntryStream<K, V>> {
  private final Class<K> keys;
  private final Class<V> values;
  private final Map<String, Value> asked;

  private static final class EntrySource<K, V> implements PageSource<ActorEntry<K, V>> {
    private final Class<K> keys;
    private final Class<V> values;
    private final Map<String, Value> asked;
    private Optional<Value> after = Optional.of(Value.none());

    EntrySource(Class<K> keys, Class<V> values, Map<String, Value> asked) {
      this.keys = keys;
      this.values = values;
      this.asked = with(asked, "limit", PAGE);
    }

    @Override
    public String operation() {
      return "actor_entries";
    }

    @Override
    public Arguments next() {
      return after.map(key -> Arguments.named(with(asked, "after", key))).orElse(null);
    }

    @Override
    public Future<List<ActorEntry<K, V>>> take(Value answer, RunningClasses classes) {
      EntryPage page = JavaValues.toJava(answer, EntryPage.class);
      after = page.next();
      return classes.readsOf(text("actor"), values).map(reads -> page.entries().stream()
          .map(stored -> new ActorEntry<>(text("name"), stored, keys, values, reads)).toList());
    }

    private String text(String argument) {
      return ((StringValue) asked.get(argument)).value();
    }
  }

  /** @param asked arguments of the host's {@code actor_entries} */
  EntryStream(Shared client, ContextInternal context, CancelSignal cancel, Class<K> keys, Class<V> values,
      Map<String, Value> asked) {
    super(client, context, new EntrySource<>(keys, values, asked), cancel);
    this.keys = keys;
    this.values = values;
    this.asked = asked;
  }

  /** Only this key and higher ones. */
  public EntryStream<K, V> from(K key) {
    return asking("from", key);
  }

  /** Only this key and lower ones. */
  public EntryStream<K, V> through(K key) {
    return asking("through", key);
  }

  /** Only lower keys. */
  public EntryStream<K, V> before(K key) {
    return asking("before", key);
  }

  /** Only keys that begin with this text. */
  public EntryStream<K, V> startingWith(String prefix) {
    return asking("prefix", prefix);
  }

  /** The highest key first. */
  public EntryStream<K, V> descending() {
    return asking("reverse", true);
  }

  private EntryStream<K, V> asking(String name, Object value) {
    return new EntryStream<>(client, context, cancel, keys, values, with(asked, name, value));
  }

  private static Map<String, Value> with(Map<String, Value> arguments, String name, Object value) {
    Map<String, Value> more = new HashMap<>(arguments);
    more.put(name, JavaValues.toValue(value));
    return more;
  }
}
