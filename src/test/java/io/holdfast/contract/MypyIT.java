package io.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;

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
    assertThat(PythonScript.run(mypy.python(), Map.of("PYTHONPATH", mypy.folder().toString(), "MYPYPATH",
        "clients/python"), mypy.folder().resolve("bin").resolve("mypy"), "--strict", "--explicit-package-bases",
        "--cache-dir", "target/mypy", "clients/python/holdfast", "examples/python-client/seats.py"))
        .last().asString().startsWith("Success");
    PythonScript.unittest(mypy.python(), Map.of("HOLDFAST_TEST_MYPY", mypy.folder().toString()), SECONDS,
        "tests.test_types");
  }
}
