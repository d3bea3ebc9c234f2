package io.holdfast.model.fields;

import io.holdfast.model.reference.RemoteTypes;
import java.util.Objects;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The methods that the code of a class calls. */
@ApiStatus.Internal
public final class CalledMethods {
  private CalledMethods() {
  }

  /** As {@code package.Class.method}, with those of its superclasses. Empty on a JVM that does not tell. */
  public static Stream<String> of(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .filter(each -> !RemoteTypes.isOfJdk(each)).flatMap(each -> JdkAccess.usesOf(each).stream())
        .filter(use -> !use.isField()).map(use -> use.owner() + "." + use.name());
  }
}
