package io.holdfast.contract;

import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.PythonScript;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The annotations of the Python client. This runs beside {@link PythonClientIT}, which is the slowest class. */
@LongTest
class MypyIT {
  private static final int SECONDS = 300; // for each test

  /** Also what its users see: the example, the guide, and their own annotations. */
  @Test
  void theTypesOfTheClientAreRight() throws IOException {
    PythonPackage mypy = PythonPackage.install("mypy");
    PythonScript.unittest(mypy.python(), Map.of("HOLDFAST_TEST_MYPY", mypy.folder().toString()), SECONDS,
        "tests.test_types");
  }
}
