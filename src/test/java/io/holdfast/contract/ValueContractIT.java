package io.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.ReleaseTest;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the cases of {@code clients/contract/values}. {@code -Dholdfast.cases=REGEX} selects some by their names. */
@LongTest
@Tag("lane:clients") @Tag("object") @Tag("clients/python")
class ValueContractIT {
  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void wrappedDecimalsAndOtherSingleCasesHaveOneReading(@TempDir Path directory) throws Exception {
    run(directory, "singles");
  }

  @Test
  @ReleaseTest
  @Timeout(value = 15, unit = TimeUnit.MINUTES) // failures take further calls, which find their cases
  void eachValueHasOneReading(@TempDir Path directory) throws Exception {
    run(directory, System.getProperty("holdfast.cases", ""));
  }

  private static void run(Path directory, String cases) throws Exception {
    PythonPackage pydantic = PythonPackage.install("pydantic");
    List<String> command = new ArrayList<>(List.of(pydantic.python().program().toString(),
        "clients/contract/values/run.py", "--cases=" + cases));
    command.addAll(HostJvm.java());
    Path output = directory.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().put("PYTHONPATH", "clients/python" + File.pathSeparator + pydantic.folder());
    builder.environment().put("PYTHONUTF8", "1");
    Process runner = builder.start();
    try {
      assertThat(runner.waitFor()).withFailMessage("%s", Files.readString(output)).isZero();
    } finally {
      runner.descendants().forEach(ProcessHandle::destroyForcibly);
      runner.destroyForcibly();
    }
  }
}
