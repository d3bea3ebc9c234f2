package io.holdfast.client.plain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.model.plain.PlainClass;
import java.lang.reflect.Modifier;
import java.util.Set;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.scaffold.TypeValidation;
import net.bytebuddy.implementation.FixedValue;
import org.junit.jupiter.api.Test;

/** Kotlin's compiler adds a hash to the name of a function that takes or returns a value class. */
class ValueClassesTest extends WithHost {
  private static Object shop() throws ReflectiveOperationException {
    return new ByteBuddy().with(TypeValidation.DISABLED).subclass(Object.class).name("shop.Shop")
        .defineMethod("payNow-abc123", int.class, Modifier.PUBLIC).withParameters(int.class)
        .intercept(FixedValue.argument(0)).make().load(ValueClassesTest.class.getClassLoader()).getLoaded()
        .getConstructor().newInstance();
  }

  @Test
  void aCallByTheNameInTheSourceGetsTheReason() throws Exception {
    for (String name : new String[] {share(shop()), share(shop(), "*")}) {
      assertThatThrownBy(() -> call(name, "pay_now", 1)).isInstanceOf(NoSuchOperation.class)
          .hasMessageContainingAll("value class", "underlying type");
    }
    assertThatThrownBy(() -> new PlainClass(shop().getClass(), null, Set.of("payNow")))
        .hasMessageContaining("value class");
  }
}
