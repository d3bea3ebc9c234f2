package io.holdfast.model;

import static io.holdfast.model.OrdinaryClassesTest.throughQueue;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.databind.type.TypeBindings;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Record components that hide properties, and whose types Jackson cannot convert by itself. */
class HidingComponentsTest {
  sealed interface Payer {
  }

  record Holder(String fullName, String pin) implements Payer {
  }

  record OfOptional(@JsonIgnoreProperties("pin") Optional<Holder> holder) {
  }

  record OfSealed(@JsonIgnoreProperties("pin") Payer payer) {
  }

  record OfNested(@JsonIncludeProperties("fullName") List<Optional<Payer>> payers,
      @JsonIgnoreProperties("pin") Map<String, Instant> times) {
  }

  static Stream<Function<Holder, Object>> records() {
    return Stream.of(holder -> new OfOptional(Optional.of(holder)), holder -> new OfOptional(Optional.empty()),
        OfSealed::new, holder -> new OfNested(List.of(Optional.of(holder)), Map.of("paid", Instant.EPOCH)));
  }

  @ParameterizedTest
  @MethodSource("records")
  void theRecordComesBackWithoutWhatIsHidden(Function<Holder, Object> around) {
    Object sent = around.apply(new Holder("Ann", "secret"));
    Value value = JavaValues.toValue(sent);
    Object visible = around.apply(new Holder("Ann", null));
    assertThat(value).asString().doesNotContain("secret");
    assertThat(JavaValues.toJava(value, sent.getClass())).isEqualTo(visible);
    assertThat(throughQueue(sent.getClass(), visible)).isEqualTo(visible);
  }

  @ParameterizedTest
  @MethodSource("records")
  void aStoredValueKeepsWhatIsHidden(Function<Holder, Object> around) {
    Object stored = around.apply(new Holder("Ann", "secret"));
    Value plain = RecordForm.PLAIN.apply(() -> JavaValues.toValue(stored));
    assertThat(JavaValues.toJava(plain, stored.getClass())).isEqualTo(stored);
    Conversion state = new Conversions(Conversions.TypeUse.ANY).of(stored.getClass(), TypeBindings.emptyBindings());
    assertThat(RecordForm.WITH_HIDDEN.<Object>apply(() -> state.toJava(state.toValue(stored)))).isEqualTo(stored);
  }
}
