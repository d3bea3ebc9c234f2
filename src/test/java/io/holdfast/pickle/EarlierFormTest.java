package io.holdfast.pickle;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Dates that the first released version stored are today's dates, also in keys and inside of sealed values. */
class EarlierFormTest {
  private static final Seal SEAL = Seal.of("shared key".getBytes(StandardCharsets.US_ASCII));

  private final Sealing sealing = new Sealing(SEAL);

  private Value call(String module, String name, Value... arguments) {
    return sealing.sealed(module + "." + name, Parts.CALL, sealing.sealed(module + "." + name, Parts.GLOBAL,
        Value.of(module), Value.of(name)), Value.tuple(arguments));
  }

  private static Value stored(Value value) {
    return ValueJson.fromBytes(ValueJson.toBytes(value));
  }

  @Test
  void aDateIsConvertedWhereverItIs() {
    Value then = call("datetime", "date", Value.of(new byte[] {7, (byte) 0xEA, 1, 2}));
    Value now = PythonLiteral.of(LocalDate.of(2026, 1, 2));
    assertThat(then).isNotEqualTo(now);
    Value read = stored(Value.dict(Map.of(Value.tuple(then, Value.of(1)), Value.list(then))));
    assertThat(read).isEqualTo(Value.dict(Map.of(Value.tuple(now, Value.of(1)), Value.list(now))));
    assertThat(((DictValue) read).entries()).containsKey(Value.tuple(now, Value.of(1)));
  }

  @Test
  void aTimeZoneKeepsItsSealAndIsTodaysTimeZone() {
    Value then = stored(call("datetime", "timezone",
        call("datetime", "timedelta", Value.of(0), Value.of(7200), Value.of(0))));
    Value now = call("datetime", "timezone", PythonLiteral.of(Duration.ofHours(2)));
    assertThat(then).isEqualTo(now).hasSameHashCodeAs(now);
    assertThat(sealing.word((ForeignValue) then)).isEqualTo(Parts.CALL);
    Value forged = stored(call("datetime", "timezone", PythonLiteral.of(Duration.ofHours(3))));
    Value swapped = new ForeignValue("python", "datetime.timezone", Value.list(
        ((ListValue) ((ForeignValue) then).parts()).items().get(0),
        ((ListValue) ((ForeignValue) forged).parts()).items().get(1),
        ((ListValue) ((ForeignValue) forged).parts()).items().get(2)));
    assertThat(sealing.word((ForeignValue) swapped)).isNull();
  }
}
