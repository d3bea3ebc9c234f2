package io.holdfast.types.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.KitPerTest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.value.Value;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

class ValueObjectTest extends KitPerTest {
  ValueObjectTest() {
    object(ValueObject.class, "typecode", "d", "value", 1);
  }

  @Test
  void theTypecodeIsShownAndChecksNothing() {
    call("set", "text");
    assertThat(call("get")).isEqualTo(Value.of("text"));
    assertThat(call("typecode")).isEqualTo(Value.of("d"));
    assertThat(call("repr")).isEqualTo(Value.of("Value('d', 'text')"));
  }

  @Test
  void anyValueIsATypecode() {
    try (ObjectKit other = ObjectKit.of(ValueObject.class, "typecode", Value.tuple(Value.of(1)), "value", 0)) {
      assertThat(other.callAnonymously("typecode").result()).isEqualTo(Value.tuple(Value.of(1)));
      assertThat(other.callAnonymously("repr").result()).isEqualTo(Value.of("Value((1,), 0)"));
      other.verify();
    }
  }

  @Test
  void numbersAreAddedAsPythonAddsThem() {
    assertThat(call("add")).isEqualTo(Value.of(2));
    assertThat(call("add", Long.MAX_VALUE))
        .isEqualTo(Value.of(BigInteger.valueOf(Long.MAX_VALUE).add(BigInteger.TWO)));
    assertThat(call("set", true)).isEqualTo(Value.none());
    assertThat(call("add", true)).hasToString("2");
    assertThat(call("add", 0.5)).hasToString("2.5");
    assertThat(kit.callAnonymously("add", Value.of(BigInteger.TEN.pow(400))).failure()).isInstanceOf(Failed.class)
        .hasMessage("int too large to convert to float");
    assertThat(kit.callAnonymously("add", "1").failure())
        .hasMessage("unsupported operand type(s) for +=: 'float' and 'str'");
    assertThat(call("get")).hasToString("2.5");
  }

  @Test
  void comparingAndSettingIsOneStep() {
    assertThat(call("compare_and_set", 1.0, "a")).isEqualTo(Value.of(true));
    assertThat(call("compare_and_set", 1, "b")).isEqualTo(Value.of(false));
    assertThat(call("get_and_set", 7)).isEqualTo(Value.of("a"));
    assertThat(kit.facts()).hasSize(2);
  }
}
