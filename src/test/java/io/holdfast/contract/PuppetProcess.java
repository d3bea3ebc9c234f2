package io.holdfast.contract;

import io.holdfast.error.ErrorCode;
import io.holdfast.error.HoldfastException;
import io.holdfast.kit.PythonScript;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** Python with {@code tests/puppet_driver.py}, which answers each line of JSON with another. */
final class PuppetProcess {
  private final Process process;

  PuppetProcess(PythonScript.Interpreter python) {
    ProcessBuilder builder = new ProcessBuilder(python.program().toString(), "-m", "tests.puppet_driver");
    builder.environment().put("PYTHONPATH", Path.of("clients", "python").toAbsolutePath().toString());
    try {
      process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Calls a method of the driver. */
  Object call(Object... methodAndArguments) {
    String line;
    try {
      process.outputWriter(StandardCharsets.UTF_8).append(Json.encode(methodAndArguments)).append('\n').flush();
      line = process.inputReader(StandardCharsets.UTF_8).readLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (line == null) {
      throw new AssertionError("Python has ended; see its output");
    }
    Map<?, ?> answer = Json.decodeValue(line, Map.class);
    if (answer.get("error") instanceof String error) {
      String[] parts = error.split(": ", 2);
      throw HoldfastException.of(Arrays.stream(ErrorCode.values()).filter(code -> code.label().equals(parts[0]))
          .findAny().orElseThrow(), parts[1]);
    }
    return answer.get("result");
  }

  void kill() {
    process.destroyForcibly().onExit().join();
  }
}
