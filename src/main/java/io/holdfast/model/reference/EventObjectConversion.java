package io.holdfast.model.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Names;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.system.BareConstructors;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.EventObject;
import java.util.LinkedHashMap;
import java.util.Map;

/** A JavaBeans event as a dict of its fields. Its source does not travel: the listener gets its own proxy there. */
final class EventObjectConversion implements Conversion {
  private final Class<?> type;
  private final Constructor<?> ofSource;
  private final Map<Value, EventField> fields = new LinkedHashMap<>();

  private record EventField(Field field, Conversion conversion) {
  }

  /** Throws an {@link IllegalArgumentException} if such events cannot be copied. */
  EventObjectConversion(JavaType event, Conversions parts) {
    type = event.getRawClass();
    if (event.isAbstract()) {
      throw new IllegalArgumentException(type.getName() + " is abstract; declare the event's own class");
    }
    for (JavaType each = event; !each.hasRawClass(EventObject.class); each = each.getSuperClass()) {
      for (Field field : each.getRawClass().getDeclaredFields()) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
          add(field, each, parts);
        }
      }
    }
    try {
      ofSource = BareConstructors.of(type, EventObject.class.getConstructor(Object.class));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("an EventObject needs the module jdk.unsupported; add it to the runtime", e);
    }
  }

  private void add(Field field, JavaType owner, Conversions parts) {
    Value name = Value.of(Names.snakeCase(field.getName()));
    if (field.isSynthetic() || fields.containsKey(name) || !field.trySetAccessible()) {
      throw new IllegalArgumentException("the field '" + field.getName() + "' of " + type.getName() + " cannot be "
          + "copied; use a record, or a static class that extends EventObject directly");
    }
    fields.put(name, new EventField(field, parts.of(field.getGenericType(), owner.getBindings())));
  }

  @Override
  public String expects() {
    return "a dict with the fields of " + type.getSimpleName();
  }

  @Override
  public Object toJava(Value value) {
    if (value == Value.none()) {
      return null;
    }
    try {
      Object event = ofSource.newInstance(ReferenceScope.current().eventSource());
      for (Map.Entry<Value, Value> each : ((DictValue) value).entries().entrySet()) {
        EventField known = fields.get(each.getKey());
        if (known != null) {
          known.field.set(event, known.conversion.toJava(each.getValue()));
        }
      }
      return event;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public Value toValue(Object event) {
    if (event == null) {
      return Value.none();
    } else if (event.getClass() != type) {
      throw new IllegalArgumentException("a " + event.getClass().getName() + " would arrive as a " + type.getName()
          + "; give the listener a method for that class");
    }
    Map<Value, Value> entries = new LinkedHashMap<>();
    try {
      for (Map.Entry<Value, EventField> each : fields.entrySet()) {
        entries.put(each.getKey(), each.getValue().conversion.toValue(each.getValue().field.get(event)));
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
    return new DictValue(entries);
  }
}
