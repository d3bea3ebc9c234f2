package io.holdfast.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.object.ObjectType;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Java picks {@code Object.wait(long)} for {@code event.wait(10)}: no method of a proxy may have such a name. */
class OperationNamesTest {
  private static final Set<String> OF_EVERY_JAVA_OBJECT = Arrays.stream(Object.class.getDeclaredMethods())
      .map(Method::getName).collect(Collectors.toSet());

  static Iterable<ObjectType> types() {
    return BuiltInTypes.all();
  }

  @ParameterizedTest
  @MethodSource("types")
  void noMethodOfAProxyLooksLikeOneOfEveryJavaObject(ObjectType type) {
    assertThat(OF_EVERY_JAVA_OBJECT).contains("wait", "notify", "notifyAll");
    assertThat(type.model().declaration().getMethods()).extracting(Method::getName)
        .doesNotContainAnyElementsOf(OF_EVERY_JAVA_OBJECT);
  }
}
