package io.holdfast.model.binding;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.util.NameTransformer;
import io.holdfast.system.PerClass;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Has Jackson write the entity behind a lazy proxy of Hibernate. It knows Hibernate's interfaces only by name. */
@ApiStatus.Internal
public final class LazyEntities extends BeanSerializerModifier {
  private static final long serialVersionUID = 1;
  private static final ClassValue<Optional<Method>> INITIALIZER = new PerClass<>(type ->
      Stream.of(type.getInterfaces()).filter(each -> each.getName().equals("org.hibernate.proxy.HibernateProxy"))
          .flatMap(each -> Stream.of(each.getMethods()))
          .filter(each -> each.getName().equals("getHibernateLazyInitializer")).findAny());

  public static boolean isProxy(Class<?> type) {
    return INITIALIZER.get(type).isPresent();
  }

  /** Returns the entity of a loaded proxy, and any other object as it is. */
  public static Object unwrap(Object object) {
    return isProxy(object.getClass()) && !(Boolean) ask(object, "isUninitialized") ? ask(object, "getImplementation")
        : object;
  }

  private static Object ask(Object proxy, String method) {
    Method initializer = INITIALIZER.get(proxy.getClass()).orElseThrow();
    try {
      return initializer.getReturnType().getMethod(method).invoke(initializer.invoke(proxy));
    } catch (ReflectiveOperationException e) {
      throw notLoaded(proxy, e.getCause());
    }
  }

  private static IllegalArgumentException notLoaded(Object proxy, Throwable cause) {
    return new IllegalArgumentException("Hibernate has not loaded this " + proxy.getClass().getSuperclass().getName()
        + "; fetch it in the query, or call Hibernate.initialize while the session is open", cause);
  }

  @Override
  public JsonSerializer<?> modifySerializer(SerializationConfig config, BeanDescription bean, JsonSerializer<?> usual) {
    if (!isProxy(bean.getBeanClass()) || !(usual instanceof BeanSerializer)) { // a module for Hibernate decides itself
      return usual;
    }
    Set<String> written = new HashSet<>();
    usual.properties().forEachRemaining(each -> written.add(each.getName()));
    return new EntityWriter(!written.contains("hibernateLazyInitializer"), null, null);
  }

  private static final class EntityWriter extends JsonSerializer<Object> implements ContextualSerializer {
    /** A query blocks the thread. Only a class that hides the proxy's own property expects Jackson to cause one. */
    private final boolean mayLoad;
    private final BeanProperty property;
    private final NameTransformer unwrapped;

    EntityWriter(boolean mayLoad, BeanProperty property, NameTransformer unwrapped) {
      this.mayLoad = mayLoad;
      this.property = property;
      this.unwrapped = unwrapped;
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty place) {
      JsonIgnoreProperties ignored = place == null ? null : place.getAnnotation(JsonIgnoreProperties.class);
      return new EntityWriter(mayLoad || place != null && place.getAnnotation(JsonIncludeProperties.class) != null
          || ignored != null && List.of(ignored.value()).contains("hibernateLazyInitializer"), place, unwrapped);
    }

    @Override
    public JsonSerializer<Object> unwrappingSerializer(NameTransformer names) {
      return new EntityWriter(mayLoad, property, names);
    }

    @Override
    public boolean isUnwrappingSerializer() {
      return unwrapped != null;
    }

    @Override
    public void serialize(Object proxy, JsonGenerator out, SerializerProvider provider) throws IOException {
      serializeWithType(proxy, out, provider, null);
    }

    @Override
    public void serializeWithType(Object proxy, JsonGenerator out, SerializerProvider provider, TypeSerializer types)
        throws IOException {
      Object entity = mayLoad ? ask(proxy, "getImplementation") : unwrap(proxy);
      if (entity == proxy) {
        throw notLoaded(proxy, null);
      }
      JsonSerializer<Object> writer = provider.findValueSerializer(entity.getClass(), property);
      if (types != null) {
        writer.serializeWithType(entity, out, provider, types);
      } else {
        (unwrapped == null ? writer : writer.unwrappingSerializer(unwrapped)).serialize(entity, out, provider);
      }
    }
  }
}
