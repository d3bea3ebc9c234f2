package io.holdfast.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.TypeScript;
import io.holdfast.overview.ActorDescription;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code x-computed} changes at a host. {@code test_computed_fields.py} has the real models. */
class ComputedFieldsTest {
  private static final DictValue NUMBER = DictValue.of("type", "integer", "default", 0);
  private static final DictValue PLAIN = DictValue.of("properties", DictValue.of("net", NUMBER));
  private static final DictValue COMPUTING = DictValue.of("properties", DictValue.of("net", NUMBER),
      "x-computed", DictValue.of("properties", DictValue.of("tax", NUMBER, "base", PLAIN)));

  private static ClassSchema classWith(Value state) {
    return ClassSchema.parse(
        DictValue.of("strict", true, "tasks", DictValue.of(), "operations", DictValue.of(), "state", state));
  }

  private static Type typeOf(Value node) {
    return classWith(node).state();
  }

  private static String forNode(Value state) {
    return TypeScript.of(List.of(new ActorDescription("invoice", "", List.of(), classWith(state).toValue())));
  }

  @Test
  void theyAreNoChangeForPreflightOrForNodeWhichDoesNotGetThem() {
    assertThat(SchemaComparison.forClass(typeOf(PLAIN), typeOf(COMPUTING))).isEmpty();
    assertThat(SchemaComparison.forClass(typeOf(COMPUTING), typeOf(PLAIN))).isEmpty();
    assertThat(forNode(COMPUTING)).isEqualTo(forNode(PLAIN));
  }

  @Test
  void theyChooseTheMemberOfAUnionAndShowOnlyTheirOwnType() {
    Value storesTax = DictValue.of("properties", DictValue.of("net", NUMBER, "tax", NUMBER));
    Type union = typeOf(DictValue.of("anyOf", List.of(storesTax, COMPUTING)));
    Value result = DictValue.of("net", 5, "tax", 1, "base", DictValue.of("net", 4, "margin", 2));
    assertThat(Encoder.plain(result, union, Encoder.Undeclared.HIDDEN)).hasToString("{net=5, tax=1, base={net=4}}");
  }

  @Test
  void theKeyOfAMapLacksThem() {
    Type map = typeOf(DictValue.of("type", "object", "propertyNames", COMPUTING, "x-pairs", true));
    Value result = Value.list(Value.list(DictValue.of("net", 5, "tax", 1), Value.of("a")));
    assertThat(Encoder.plain(result, map, Encoder.Undeclared.HIDDEN)).isEqualTo(Map.of("{\"net\":5}", "a"));
  }

  @Test
  void aKeptAnswerThatHasThemStillGetsTheDefaultOfANewField() {
    Type earlier = typeOf(DictValue.of("properties", DictValue.of()));
    assertThat(new ReadPolicy(ReadFor.KEPT_ANSWER, () -> List.of(earlier))
        .read(DictValue.of("tax", 1), typeOf(COMPUTING))).isEqualTo(DictValue.of("tax", 1, "net", 0));
  }
}
