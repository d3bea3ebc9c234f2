package io.holdfast.pickle;

import static io.holdfast.pickle.PickledRecordsTest.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.PythonLiteral;
import io.holdfast.value.Value;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decimals, dates and the like that a Java client writes are Python's own, and those of Python are Java's. */
@LongTest
class PythonLiteralTest {
  private static final List<Value> LITERALS = List.of(PythonLiteral.of(new BigDecimal("12.50")),
      PythonLiteral.of(new BigDecimal("-1E+40")), PythonLiteral.of(LocalDate.of(2026, 1, 31)),
      PythonLiteral.of(LocalTime.of(12, 0, 1, 5000)), PythonLiteral.of(Duration.ofSeconds(-90, 7000)),
      PythonLiteral.of(UUID.fromString("ffffffff-0000-0001-0000-000000000002")),
      PythonLiteral.of(UUID.fromString("00000000-0000-0000-0000-000000000002")));
  private static final String SCRIPT = """
      import pickle, sys
      for name in sys.argv[1:]:
          with open(name, 'rb') as file: value = pickle.load(file)
          with open(name, 'wb') as file: pickle.dump(value, file)
          print(repr(value))
      """;

  @TempDir
  private Path directory;

  private static Value read(byte[] pickle) {
    return Pickled.read(pickle, 0, pickle.length, ProxyTable.NONE, PickleLimits.DEFAULT, Seal.ofThisProcess()).value();
  }

  @Test
  void everyPythonReadsThemAndWritesThemBackEqual() throws Exception {
    for (PythonScript.Interpreter python : PythonScript.assumeAll()) {
      Path script = Files.writeString(directory.resolve("script.py"), SCRIPT);
      List<Path> files = new ArrayList<>();
      for (int i = 0; i < LITERALS.size(); i++) {
        files.add(Files.write(directory.resolve("" + i), write(LITERALS.get(i))));
      }
      assertThat(PythonScript.run(python, script, files.toArray())).as("Python 3.%d", python.minor()).containsExactly(
          "Decimal('12.50')", "Decimal('-1E+40')", "datetime.date(2026, 1, 31)", "datetime.time(12, 0, 1, 5)",
          "datetime.timedelta(days=-1, seconds=86310, microseconds=7)", "UUID('ffffffff-0000-0001-0000-000000000002')",
          "UUID('00000000-0000-0000-0000-000000000002')");
      for (int i = 0; i < LITERALS.size(); i++) {
        assertThat(read(Files.readAllBytes(files.get(i)))).isEqualTo(LITERALS.get(i))
            .hasToString(LITERALS.get(i).toString());
      }
    }
  }

  @Test
  void whatIsNoSuchTextReachesPythonAsData() {
    for (String type : List.of("decimal.Decimal", "datetime.date", "datetime.time", "datetime.timedelta", "uuid.UUID",
        "os.system")) {
      for (String text : List.of("", "rm -rf /", "1_0", "0x1", "9".repeat(10_001), "1E99999999999", "2026-13-01",
          "+10000-01-01", "P1000000000D", "1-1-1-1")) {
        Value spelled = new ForeignValue("python", type, Value.of(text));
        assertThat(read(write(spelled))).as("%s %s", type, text).isInstanceOf(DictValue.class);
      }
    }
  }
}
