package io.holdfast.object;

import io.holdfast.journal.Replica;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** What a test may see of an object's state that its callers may not: its snapshot, its details, and itself rebuilt. */
public final class Replay {
  private Replay() {
  }

  private static ObjectRuntime of(ObjectRuntime live) {
    SharedObject<?> object = live.type().create(live.options());
    return new ObjectRuntime(live.name(), live.incarnation(), live.type(), live.options(), object, live.host());
  }

  /** A new object like that one, to which the facts have been applied in order, as after a restart. */
  public static ObjectRuntime of(ObjectRuntime live, List<Object> facts) {
    ObjectRuntime rebuilt = of(live);
    into(rebuilt, facts);
    return rebuilt;
  }

  /** A new object that was made so, without facts and without a context. */
  public static ObjectRuntime unborn(Made made, ObjectType type) {
    return new ObjectVerticle(made.object(), made.incarnation(), type, made.options(), type.create(made.options()),
        false, ObjectVerticle.ObjectServices.ofNoHost(Optional.empty())).runtime();
  }

  /** What a snapshot has of it. */
  public static Replica.Captured capture(ObjectRuntime object) {
    return object.capture();
  }

  /** Applies the facts to an object that has not begun to serve. */
  public static void into(ObjectRuntime object, List<Object> facts) {
    facts.forEach(object.state()::replay);
  }

  public static void eraseRemoved(ObjectRuntime object) {
    object.eraseRemoved();
  }

  public static void countFor(ObjectRuntime object, QuotaAccount account) {
    object.countFor(List.of(account));
  }

  /** About the heap that its state takes. */
  public static long heapBytes(ObjectRuntime object) {
    return object.heapBytes(Long.MAX_VALUE);
  }

  /** Who uses it now. */
  public static UsedObject used(ObjectRuntime object) {
    return object.used(Integer.MAX_VALUE);
  }

  public static List<Object> snapshot(ObjectRuntime object) {
    return object.state().snapshot().toList();
  }

  /** How to take back the fact that is applied next; null when the type cannot. */
  public static Runnable undo(SharedObject<?> object, Object fact) {
    return object.undoOf(fact);
  }

  public static void apply(SharedObject<?> object, Object fact) {
    object.applyFact(fact);
  }

  public static void applyOptions(SharedObject<?> object, SharedObject<?> changed) {
    object.applyOptionsOf(changed);
  }

  public static List<Object> snapshot(SharedObject<?> object) {
    return object.snapshot().map(fact -> (Object) fact).toList();
  }

  /** What {@code describe} says of the state, as JSON text, which tells 1 from True. */
  public static String details(ObjectRuntime object) {
    return details(object.state()::describe);
  }

  /** The same of the type's own state alone. */
  public static String details(SharedObject<?> object) {
    return details(object::describe);
  }

  private static String details(Consumer<BiConsumer<String, Value>> describe) {
    Map<Value, Value> details = new LinkedHashMap<>();
    describe.accept((name, value) -> details.put(Value.of(name), value));
    return new String(ValueJson.toBytes(new DictValue(details)), StandardCharsets.UTF_8);
  }
}
