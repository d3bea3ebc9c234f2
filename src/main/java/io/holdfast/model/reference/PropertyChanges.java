package io.holdfast.model.reference;

import com.fasterxml.jackson.databind.type.TypeBindings;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.beans.IndexedPropertyChangeEvent;
import java.beans.PropertyChangeEvent;
import java.beans.PropertyChangeListener;
import java.beans.PropertyChangeListenerProxy;
import java.beans.PropertyChangeSupport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The JDK's property changes, whose fields are closed. A runtime may lack the module {@code java.desktop}, so compare
 * the name of a class with these constants before you call a method here.
 */
@ApiStatus.Internal
public final class PropertyChanges {
  public static final String EVENT = "java.beans.PropertyChangeEvent";
  public static final String SUPPORT = "java.beans.PropertyChangeSupport";
  static final String VETO = "java.beans.PropertyVetoException";
  /** The host chooses the class, so a client makes only enums, records and the scalars of the JDK. */
  private static final ClassValue<Optional<Conversion>> AS_ITSELF = new PerClass<>(type -> {
    boolean isData = type.isEnum() || type.isRecord()
        || RemoteTypes.isOfJdk(type) && Comparable.class.isAssignableFrom(type) && type != String.class;
    try {
      return !isData ? Optional.empty()
          : Optional.of(new Conversions(Conversions.TypeUse.ANY).of(type, TypeBindings.emptyBindings()));
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  });

  private PropertyChanges() {
  }

  static Conversion events() {
    return Conversion.of("a dict with property_name, old_value and new_value", value -> read((DictValue) value),
        event -> write((PropertyChangeEvent) event));
  }

  private static Value write(PropertyChangeEvent event) {
    Map<Value, Value> parts = new LinkedHashMap<>();
    parts.put(Value.of("property_name"), JavaValues.toValue(event.getPropertyName()));
    write(parts, "old", event.getOldValue());
    write(parts, "new", event.getNewValue());
    if (event instanceof IndexedPropertyChangeEvent indexed) {
      parts.put(Value.of("index"), Value.of(indexed.getIndex()));
    }
    return new DictValue(parts);
  }

  /** Listeners cast the values, whose declared type is only {@code Object}. */
  private static void write(Map<Value, Value> parts, String which, Object value) {
    parts.put(Value.of(which + "_value"), JavaValues.toValue(value));
    Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass()
        : value == null ? null : value.getClass();
    if (type != null && AS_ITSELF.get(type).isPresent()) {
      parts.put(Value.of(which + "_class"), Value.of(type.getName()));
    }
  }

  private static Object read(DictValue parts) {
    Object source = ReferenceScope.current().eventSource();
    String name = parts.get("property_name") instanceof StringValue text ? text.value() : null;
    Object before = read(parts, "old", source.getClass().getClassLoader());
    Object after = read(parts, "new", source.getClass().getClassLoader());
    return parts.get("index") instanceof IntValue index
        ? new IndexedPropertyChangeEvent(source, name, before, after, (int) index.value())
        : new PropertyChangeEvent(source, name, before, after);
  }

  private static Object read(DictValue parts, String which, ClassLoader loader) {
    Value value = Objects.requireNonNullElse(parts.get(which + "_value"), Value.none());
    try {
      Optional<Conversion> exact = parts.get(which + "_class") instanceof StringValue name
          ? AS_ITSELF.get(Class.forName(name.value(), false, loader)) : Optional.empty();
      return exact.isPresent() ? exact.get().toJava(value) : JavaValues.toJava(value);
    } catch (ClassNotFoundException onlyAtTheHost) {
      return JavaValues.toJava(value);
    }
  }

  /** Returns the source of a {@code PropertyChangeSupport}, and then each listener after its property or null. */
  public static Object[] partsOf(Object support) {
    PropertyChangeSupport own = (PropertyChangeSupport) support;
    PropertyChangeListener[] all = own.getPropertyChangeListeners();
    List<Object> parts = new ArrayList<>();
    // Only an event shows the source. One without a property reaches only the listeners of all properties.
    List<PropertyChangeListener> general = Stream.of(all).filter(each -> each == unwrapped(each)).toList();
    PropertyChangeListener probe = event -> parts.add(event.getSource());
    general.forEach(own::removePropertyChangeListener);
    own.addPropertyChangeListener(probe);
    own.firePropertyChange(null, null, null);
    own.removePropertyChangeListener(probe);
    general.forEach(own::addPropertyChangeListener);
    for (PropertyChangeListener each : all) {
      parts.add(each instanceof PropertyChangeListenerProxy named ? named.getPropertyName() : null);
      parts.add(unwrapped(each));
    }
    return parts.toArray();
  }

  /** Makes a {@code PropertyChangeSupport} of its {@link #partsOf parts}. */
  public static Object make(Object parts) {
    Object support = new PropertyChangeSupport(((Object[]) parts)[0]);
    fill(support, parts);
    return support;
  }

  /** Replaces its listeners with those among the parts. */
  public static void fill(Object support, Object parts) {
    PropertyChangeSupport own = (PropertyChangeSupport) support;
    Stream.of(own.getPropertyChangeListeners()).forEach(own::removePropertyChangeListener);
    Object[] all = (Object[]) parts;
    for (int i = 1; i < all.length; i += 2) {
      PropertyChangeListener listener = (PropertyChangeListener) all[i + 1];
      own.addPropertyChangeListener(all[i] == null ? listener
          : new PropertyChangeListenerProxy((String) all[i], listener));
    }
  }

  private static Object unwrapped(PropertyChangeListener listener) {
    return listener instanceof PropertyChangeListenerProxy named ? named.getListener() : listener;
  }
}
