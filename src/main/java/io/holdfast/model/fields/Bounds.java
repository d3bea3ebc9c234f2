package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.reference.PropertyChanges;
import io.holdfast.model.reference.RemoteTypes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Which classes a place in a state admits. An import may hold edited JSON, so a reader asks before it initializes a
 * class. The type by which a value is read does not tell: an object that is reachable twice is read as {@code Object}.
 */
final class Bounds {
  static final JavaType ANY = TypeFactory.unknownType();
  private static final List<Class<?>> OF_ONE_TYPE = List.of(Optional.class, AtomicReference.class, Iterable.class);
  private static final List<Class<?>> OF_ANYTHING = List.of(ArrayList.class, JsonObject.class, JsonArray.class,
      AbstractMap.SimpleEntry.class, AbstractMap.SimpleImmutableEntry.class);

  private Bounds() {
  }

  static JavaType itemType(JavaType declared) {
    return declared.isContainerType() && declared.getContentType() != null ? declared.getContentType() : ANY;
  }

  static JavaType keyType(JavaType declared) {
    return declared.isMapLikeType() ? declared.getKeyType() : ANY;
  }

  /** Classes of the JDK come from its tables, and an array has no code. */
  static boolean admit(JavaType bound, Class<?> type) {
    return RemoteTypes.isOfJdk(type) || type.isArray() || bound.getRawClass().isAssignableFrom(type);
  }

  static void require(JavaType bound, Class<?> type) {
    if (!admit(bound, type)) {
      throw refusal(bound.getRawClass(), type);
    }
  }

  static UnfitField refusal(Class<?> declared, Class<?> stored) {
    return new UnfitField("is declared as " + declared.getName() + ", but has stored a " + stored.getName());
  }

  /** A place that holds no collection admits no more by way of one. */
  static JavaType ofItems(JavaType bound) {
    Class<?> type = bound.getRawClass();
    return bound.isContainerType() ? itemType(bound)
        : OF_ONE_TYPE.contains(type) ? bound.containedTypeOrUnknown(0)
        : OF_ANYTHING.stream().anyMatch(type::isAssignableFrom) || type.getName().equals(PropertyChanges.SUPPORT) ? ANY
        : bound;
  }

  static JavaType ofKeys(JavaType bound) {
    return bound.isMapLikeType() ? bound.getKeyType() : ofItems(bound);
  }

  static JavaType ofPart(JavaType bound, Holding holder) {
    if (holder.name().equals(JdkHolders.SET_FROM_MAP)) {
      return TypeFactory.defaultInstance().constructMapType(Map.class, ofItems(bound), ofItems(bound));
    }
    boolean isView = holder.name().startsWith("Collections.") || holder.name().startsWith("Arrays.");
    return isView && Iterable.class == bound.getRawClass() || bound.isContainerType() ? bound : ofItems(bound);
  }
}
