package io.holdfast.host.link;

import io.holdfast.system.PerClass;
import io.holdfast.value.BytesValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes values of {@link Message}s and their answers, and back. A record is the list of its components, without the
 * nulls at its end. A component is a record, a list, a text, a whole number, a boolean, bytes, or a value as it is.
 */
final class MessageCodec {
  private static final ClassValue<Shape> SHAPES = new PerClass<>(record -> {
    Method[] components = Stream.of(record.getRecordComponents()).map(RecordComponent::getAccessor)
        .toArray(Method[]::new);
    try {
      Constructor<?> maker = record.getDeclaredConstructor(Stream.of(components).map(Method::getReturnType)
          .toArray(Class<?>[]::new));
      AccessibleObject.setAccessible(components, true);
      maker.setAccessible(true);
      return new Shape(components, maker);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(e);
    }
  });

  private record Shape(Method[] components, Constructor<?> maker) {
  }

  private MessageCodec() {
  }

  /** What messages of this kind are called in that partition. */
  static String topic(Class<?> kind, int partition) {
    String name = kind.getAnnotation(Message.Topic.class).value();
    return partition == 0 ? name : name + "@" + partition;
  }

  static Value write(Object any) {
    if (any instanceof Value value) {
      return value;
    } else if (any instanceof List<?> list) {
      return Value.list(list.stream().map(MessageCodec::write).toList());
    }
    return any instanceof Record ? Value.list(components(any)) : Value.from(any);
  }

  static List<Value> components(Object record) {
    List<Object> all = new ArrayList<>();
    try {
      for (Method component : SHAPES.get(record.getClass()).components) {
        all.add(component.invoke(record));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
    while (!all.isEmpty() && all.get(all.size() - 1) == null) {
      all.remove(all.size() - 1);
    }
    return all.stream().map(MessageCodec::write).toList();
  }

  /** Components that a later version has added are ignored. */
  static <R> R read(Class<R> record, List<Value> values) {
    Shape shape = SHAPES.get(record);
    Object[] all = new Object[shape.components.length];
    for (int i = 0; i < Math.min(all.length, values.size()); i++) {
      all[i] = read(shape.components[i].getGenericReturnType(), values.get(i));
    }
    try {
      return record.cast(shape.maker.newInstance(all));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @SuppressWarnings("unchecked") // the type is the A of that class
  static <A> A readAnswer(Message<A> message, Value answer) {
    return (A) read(((ParameterizedType) message.getClass().getGenericInterfaces()[0]).getActualTypeArguments()[0],
        answer);
  }

  private static Object read(Type type, Value value) {
    if (type instanceof ParameterizedType list) {
      return ((ListValue) value).items().stream().map(item -> read(list.getActualTypeArguments()[0], item)).toList();
    } else if (Value.class.isAssignableFrom((Class<?>) type)) {
      return value;
    } else if (type == Void.class || value.equals(Value.none())) {
      return null;
    } else if (type == String.class) {
      return ((StringValue) value).value();
    } else if (type == long.class || type == Long.class) {
      return ((IntValue) value).value();
    } else if (type == int.class || type == Integer.class) {
      return (int) ((IntValue) value).value();
    } else if (type == boolean.class || type == Boolean.class) {
      return value.truth();
    }
    return type == byte[].class ? ((BytesValue) value).value() : read((Class<?>) type, ((ListValue) value).items());
  }
}
