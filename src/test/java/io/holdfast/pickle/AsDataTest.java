package io.holdfast.pickle;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.value.Iteration;
import io.holdfast.value.ListValue;
import io.holdfast.value.Repr;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Objects whose parts say what they hold are used as that, without Python: iterators, arrays, series, instances of
 * subclasses. {@code src/test/python/as_data.py} makes them and says what is right.
 */
@LongTest
class AsDataTest {
  private static final Path SCRIPT = Path.of("src", "test", "python", "as_data.py");
  private static final Path GOLDEN = Path.of("src", "test", "resources", "golden", "as_data");
  private static final int MOST = 1000;

  @Test
  void objectsOfTheStandardLibraryAreTakenAsWhatTheyHold() throws IOException {
    for (PythonScript.Interpreter python : PythonScript.assumeAll()) {
      List<String> lines = PythonScript.run(python, SCRIPT, "standard");
      // From 3.14 on, Python pickles nothing of itertools.
      assertThat(lines).as("Python 3.%d", python.minor()).hasSizeGreaterThan(python.minor() < 14 ? 100 : 80);
      assertThat(differences(lines)).as("Python 3.%d", python.minor()).isEmpty();
    }
  }

  @TestFactory
  List<DynamicTest> objectsOfNumpyAndPandasAreTakenAsWhatTheyHold() throws IOException {
    return Directories.list(GOLDEN).sorted().map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> {
      List<String> lines = Files.readAllLines(file);
      assertThat(lines).hasSizeGreaterThan(70);
      assertThat(differences(lines)).isEmpty();
    })).toList();
  }

  private static List<String> differences(List<String> lines) {
    List<String> differences = new ArrayList<>();
    for (String line : lines) {
      String[] fields = line.split(" ");
      Value given = read(fields[2]);
      Value plain = read(fields[3]);
      String difference = switch (fields[0]) {
        case "items" -> differentItems(given, plain);
        case "equal" -> different(given, plain);
        case "shown" -> plain.equals(Value.of(Repr.of(given))) ? null : "shows as " + given + " instead of " + plain;
        default -> notRefused(given);
      };
      if (difference != null) {
        differences.add(fields[1] + " " + difference);
      }
    }
    return differences;
  }

  private static Value read(String base64) {
    return PickleGoldenTest.read(Base64.getDecoder().decode(base64));
  }

  private static String differentItems(Value given, Value items) {
    try {
      String found = Repr.of(new ListValue(Iteration.of(given, MOST)));
      return found.equals(Repr.of(items)) ? null : "gives " + found + " instead of " + items;
    } catch (UnsuitableValue refused) {
      return "is refused: " + refused.getMessage();
    }
  }

  private static String different(Value given, Value plain) {
    return !given.equals(plain) || !plain.equals(given) ? "does not equal " + plain
        : given.hashCode() != plain.hashCode() ? "has another hash than " + plain
        : given.truth() != plain.truth() ? "is " + given.truth() : null;
  }

  private static String notRefused(Value given) {
    try {
      return "gives " + Iteration.of(given, MOST);
    } catch (UnsuitableValue refused) {
      return null;
    }
  }
}
