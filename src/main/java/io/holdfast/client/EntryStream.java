package io.holdfast.client;

import io.holdfast.client.call.CancelSignal;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.schemas.ReadersClasses;
import io.holdfast.overview.StoredEntry;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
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
  private final ReadersClasses classes;

  private static final class EntrySource<K, V> implements PageSource<ActorEntry<K, V>> {
    private final Class<K> keys;
    private final Class<V> values;
    private final Map<String, Value> asked;
    private final ReadersClasses classes;
    private Optional<Value> after = Optional.of(Value.none());

    EntrySource(Class<K> keys, Class<V> values, Map<String, Value> asked, ReadersClasses classes) {
      this.classes = classes;
      this.keys = keys;
      this.values = values;
      this.asked = with(asked, "limit", PAGE);
    }

    @Override
    public String operation() {
      return "actor_entries";
    }

    @Override
    public Value next() {
      return after.map(key -> Value.from(with(asked, "after", key))).orElse(null);
    }

    @Override
    public Future<List<ActorEntry<K, V>>> take(Value answer, TypedReader reader) {
      DictValue page = (DictValue) answer;
      after = Optional.ofNullable(page.get("next")).filter(next -> next != Value.none());
      return Future.succeededFuture(((ListValue) page.get("entries")).items().stream().map(item -> new ActorEntry<>(
          classes.entries(), JavaValues.toJava(item, StoredEntry.class), keys, values, reader.viewIn(item))).toList());
    }

    @Override
    public ReadersClasses classes() {
      return classes;
    }
  }

  /** @param asked arguments of the host's {@code actor_entries} */
  EntryStream(Shared client, ContextInternal context, CancelSignal cancel, Class<K> keys, Class<V> values,
      Map<String, Value> asked, ReadersClasses classes) {
    super(client, context, new EntrySource<>(keys, values, asked, classes), cancel);
    this.classes = classes;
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
    return new EntryStream<>(client, context, cancel, keys, values, with(asked, name, value), classes);
  }

  private static Map<String, Value> with(Map<String, Value> arguments, String name, Object value) {
    Map<String, Value> more = new HashMap<>(arguments);
    more.put(name, JavaValues.toValue(value));
    return more;
  }
}
