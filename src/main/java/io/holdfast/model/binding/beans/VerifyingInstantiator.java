package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.checks.CopyCheck;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Calls a {@link BeanConstructor} whose parameters have no usable names. It tries the possible matches until each
 * argument arrives in the field that it was meant for, so a wrong assumption never makes a wrong object. Thread-safe.
 */
final class VerifyingInstantiator extends ValueInstantiator.Delegating {
  private static final long serialVersionUID = 1;

  /** The properties of all matches, which Jackson must have read before the constructor is called. */
  private final transient List<WrittenProperty> properties;
  private final SettableBeanProperty[] readers;
  /** Each has an index into the properties for each parameter. */
  private final int[][] matches;
  private int lastRight; // only a hint, so threads may race for it

  VerifyingInstantiator(DeserializationConfig config, BeanDeserializerBuilder bean, BeanConstructor constructor) {
    super(bean.getValueInstantiator());
    properties = new ArrayList<>(constructor.matches().get(0));
    List<SettableBeanProperty> all = new ArrayList<>(List.of(delegate().getFromObjectArguments(config)));
    for (WrittenProperty property : constructor.matches().stream().flatMap(List::stream).toList()) {
      SettableBeanProperty setter = bean.findProperty(new PropertyName(property.name()));
      if (!properties.contains(property) && setter != null && setter.hasValueDeserializer()) {
        properties.add(property);
        all.add(asParameter(setter, all.size()));
      }
    }
    readers = all.toArray(SettableBeanProperty[]::new);
    matches = constructor.matches().stream().filter(properties::containsAll)
        .map(match -> match.stream().mapToInt(properties::indexOf).toArray()).toArray(int[][]::new);
  }

  private static SettableBeanProperty asParameter(SettableBeanProperty setter, int index) {
    CreatorProperty parameter = CreatorProperty.construct(setter.getFullName(), setter.getType(), null,
        setter.getValueTypeDeserializer(), null, null, index, null, setter.getMetadata());
    parameter.setFallbackSetter(setter);
    return parameter.withValueDeserializer(setter.getValueDeserializer());
  }

  @Override
  public SettableBeanProperty[] getFromObjectArguments(DeserializationConfig config) {
    return readers; // not a copy: Jackson completes the readers in place
  }

  @Override
  public Object createFromObjectWith(DeserializationContext context, SettableBeanProperty[] parameters,
      PropertyValueBuffer buffer) throws IOException {
    Object[] values = buffer.getParameters(parameters);
    IOException refusal = null;
    int start = lastRight;
    for (int attempt = 0; attempt < matches.length; attempt++) {
      int index = (start + attempt) % matches.length;
      int[] match = matches[index];
      Object made;
      try {
        made = createFromObjectWith(context, Arrays.stream(match).mapToObj(i -> values[i]).toArray());
      } catch (IOException fromConstructor) {
        refusal = refusal == null ? fromConstructor : refusal;
        continue;
      }
      if (Arrays.stream(match).allMatch(i -> holds(made, properties.get(i).field(), values[i]))) {
        lastRight = index;
        setOthers(made, match, values, buffer);
        return made;
      }
    }
    if (refusal != null) {
      throw refusal;
    }
    throw new IllegalArgumentException("the constructor of " + getValueClass().getName() + " does not store its "
        + "parameters unchanged and in the order of the fields; " + BeanConstructor.ADVICE);
  }

  private static boolean holds(Object made, Field field, Object argument) {
    Object held = ClassFields.read(field, made);
    return held == argument
        || (field.getType().isPrimitive() ? held.equals(argument) : CopyCheck.hasSameData(argument, held));
  }

  private void setOthers(Object made, int[] match, Object[] values, PropertyValueBuffer buffer) throws IOException {
    for (SettableBeanProperty reader : readers) {
      int index = reader.getCreatorIndex();
      if (buffer.hasParameter(reader) && Arrays.stream(match).noneMatch(taken -> taken == index)) {
        reader.set(made, values[index]);
      }
    }
  }
}
