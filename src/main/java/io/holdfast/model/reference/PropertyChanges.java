package io.holdfast.model.reference;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.Conversion;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.RefValue;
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
import java.util.function.Function;
import java.util.function.Predicate;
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
  /** The source of an event is the shared object, which a client's scope resolves to its proxy. */
  public static final RefValue SOURCE = new RefValue("$source", "", 0);

  private PropertyChanges() {
  }

  static Conversion events() {
    return Conversion.of("a dict with property_name, old_value and new_value", value -> read((DictValue) value),
        event -> write((PropertyChangeEvent) event));
  }

  private static Value write(PropertyChangeEvent event) {
    Object sample = event.getNewValue() != null ? event.getNewValue() : event.getOldValue();
    Map<Value, Value> parts = new LinkedHashMap<>(DictValue.of(
        "property_name", JavaValues.toValue(event.getPropertyName()),
        "old_value", JavaValues.toValue(event.getOldValue()),
        "new_value", JavaValues.toValue(event.getNewValue())).entries());
    if (event instanceof IndexedPropertyChangeEvent indexed) {
      parts.put(Value.of("index"), Value.of(indexed.getIndex()));
    }
    if (sample instanceof Integer) { // listeners cast what firePropertyChange(String, int, int) has boxed
      parts.put(Value.of("is_int"), Value.of(true));
    }
    return new DictValue(parts);
  }

  private static Object read(DictValue parts) {
    Function<String, Object> part = name -> parts.get(name) instanceof IntValue number && parts.get("is_int") != null
        && number.value() == (int) number.value() ? (Object) (int) number.value()
        : JavaValues.toJava(Objects.requireNonNullElse(parts.get(name), Value.none()));
    Object source = ReferenceScope.current().resolve(SOURCE, TypeFactory.unknownType());
    String name = (String) part.apply("property_name");
    return parts.get("index") instanceof IntValue index ? new IndexedPropertyChangeEvent(source, name,
        part.apply("old_value"), part.apply("new_value"), (int) index.value())
        : new PropertyChangeEvent(source, name, part.apply("old_value"), part.apply("new_value"));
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
    removeIf(support, any -> true);
    Object[] all = (Object[]) parts;
    for (int i = 1; i < all.length; i += 2) {
      PropertyChangeListener listener = (PropertyChangeListener) all[i + 1];
      ((PropertyChangeSupport) support).addPropertyChangeListener(all[i] == null ? listener
          : new PropertyChangeListenerProxy((String) all[i], listener));
    }
  }

  public static void removeIf(Object support, Predicate<Object> listener) {
    PropertyChangeSupport own = (PropertyChangeSupport) support;
    Stream.of(own.getPropertyChangeListeners()).filter(each -> listener.test(unwrapped(each)))
        .forEach(own::removePropertyChangeListener);
  }

  private static Object unwrapped(PropertyChangeListener listener) {
    return listener instanceof PropertyChangeListenerProxy named ? named.getListener() : listener;
  }
}
