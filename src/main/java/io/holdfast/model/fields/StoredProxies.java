package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.type.TypeParser;
import com.fasterxml.jackson.databind.util.LRUMap;
import io.holdfast.model.fields.ObjectLayout.Slot;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Proxies and listeners in a state. Those that the factory has made are {@link Dependencies} instead. */
final class StoredProxies {
  /** No class has this name, so a host that knows no stored proxies refuses the state. */
  static final String MARK = "stored proxy";

  /** Jackson itself would initialize each class that a type names. */
  private static final class Types extends TypeFactory {
    private static final long serialVersionUID = 1;
    private final transient ClassLoader loader;

    Types(ClassLoader loader) {
      super(new LRUMap<>(1, 16), new TypeParser(null), null, loader);
      this.loader = loader;
    }

    @Override
    public Class<?> findClass(String name) throws ClassNotFoundException {
      Class<?> primitive = _findPrimitive(name);
      return primitive != null ? primitive : Class.forName(name, false, loader);
    }
  }

  private StoredProxies() {
  }

  static boolean include(Object object, FactoryObjects made) {
    ReferenceHandler proxy = ReferenceHandler.behind(object);
    return proxy != null && proxy.storedType() != null && made.pathOf(object) == null;
  }

  /** Whether a field is stored for the proxies in it. The declaration of a built-in type would leave it out. */
  static boolean areIn(Slot slot, Object value, FactoryObjects made) {
    if (!slot.isDependency) {
      return slot.isStored && include(value, made);
    }
    Collection<?> items = value instanceof Object[] array ? Arrays.asList(array)
        : value == null || !RemoteTypes.isOfJdk(value.getClass()) || value instanceof Proxy ? List.of()
        : value instanceof Map<?, ?> map ? map.values() : value instanceof Collection<?> all ? all : List.of();
    return include(value, made) || items.stream().anyMatch(each -> include(each, made));
  }

  static boolean areIn(Value stored) {
    return stored instanceof ListValue list ? list.items().stream().anyMatch(StoredProxies::areIn)
        : stored instanceof DictValue dict && (dict.get(StateKeys.PROXY) != null
            || dict.entries().values().stream().anyMatch(StoredProxies::areIn));
  }

  static Value write(Object object) {
    ReferenceHandler proxy = ReferenceHandler.behind(object);
    return DictValue.of(StateKeys.CLASS, MARK, StateKeys.PROXY, proxy.storedType().toCanonical(), StateKeys.DATA,
        proxy.knownReference());
  }

  static Object read(DictValue stored, JavaType declared, JavaType bound, ClassLoader loader) {
    String name = ((StringValue) stored.get(StateKeys.PROXY)).value();
    JavaType type;
    try {
      type = new TypeParser(new Types(loader)).parse(name);
    } catch (IllegalArgumentException renamed) {
      if (!declared.isInterface()) {
        throw new UnfitField("has stored a proxy of " + name + ", and there is no such interface; add it again");
      }
      type = declared;
    }
    Bounds.require(bound, type.getRawClass());
    return ReferenceScope.current().resolve((RefValue) stored.get(StateKeys.DATA), type);
  }
}
