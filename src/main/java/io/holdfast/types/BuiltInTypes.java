package io.holdfast.types;

import io.holdfast.object.ObjectType;
import io.holdfast.types.collection.ArrayObject;
import io.holdfast.types.collection.DictObject;
import io.holdfast.types.collection.ListObject;
import io.holdfast.types.collection.NamespaceObject;
import io.holdfast.types.collection.SetObject;
import io.holdfast.types.collection.ValueObject;
import io.holdfast.types.coordination.BarrierObject;
import io.holdfast.types.coordination.CounterObject;
import io.holdfast.types.coordination.EventObject;
import io.holdfast.types.coordination.LatchObject;
import io.holdfast.types.coordination.LimiterObject;
import io.holdfast.types.lock.BoundedSemaphoreObject;
import io.holdfast.types.lock.ConditionObject;
import io.holdfast.types.lock.LockObject;
import io.holdfast.types.lock.RLockObject;
import io.holdfast.types.lock.RwLockObject;
import io.holdfast.types.lock.SemaphoreObject;
import io.holdfast.types.pool.PoolObject;
import io.holdfast.types.queue.JoinableQueueObject;
import io.holdfast.types.queue.QueueObject;
import io.holdfast.types.schedule.ScheduleObject;
import io.holdfast.types.topic.TopicObject;
import java.util.List;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** The table of the built-in types: a type is added here, beside its declaration and its class, and nowhere else. */
public final class BuiltInTypes {
  private static volatile List<ObjectType> all; // null until it is needed: reading the declarations takes long

  private BuiltInTypes() {
  }

  /** Every built-in type, each once. */
  public static List<ObjectType> all() {
    if (all == null) {
      all = read();
    }
    return all;
  }

  /**
   * Reads the type of a plain class. Clients choose their proxies by its name, so it gets a prefix if a built-in type
   * has that name.
   */
  @ApiStatus.Internal
  public static ObjectType withDistinctName(String name, Function<String, ObjectType> reader) {
    return reader.apply(all().stream().anyMatch(each -> each.name().equals(name)) ? "plain_" + name : name);
  }

  private static List<ObjectType> read() {
    return List.of(
        ObjectType.of(ArrayObject.class),
        ObjectType.of(BarrierObject.class),
        ObjectType.of(BoundedSemaphoreObject.class),
        ObjectType.of(ConditionObject.class),
        ObjectType.of(CounterObject.class),
        ObjectType.of(DictObject.class),
        ObjectType.of(EventObject.class),
        ObjectType.of(JoinableQueueObject.class),
        ObjectType.of(LatchObject.class),
        ObjectType.of(LimiterObject.class),
        ObjectType.of(ListObject.class),
        ObjectType.of(LockObject.class),
        ObjectType.of(NamespaceObject.class),
        ObjectType.ofConnected(PoolObject.class),
        ObjectType.of(QueueObject.class),
        ObjectType.of(RLockObject.class),
        ObjectType.of(RwLockObject.class),
        ObjectType.of(ScheduleObject.class),
        ObjectType.of(SemaphoreObject.class),
        ObjectType.of(SetObject.class),
        ObjectType.of(TopicObject.class),
        ObjectType.of(ValueObject.class));
  }
}
