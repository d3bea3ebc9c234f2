package io.holdfast.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.TestHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program that uses a host through Python's own {@code multiprocessing.managers}. It appends to a list, one call
 * after another, and checks that the list has each item once. The first failure ends it.
 */
final class StockPythonClient implements AutoCloseable {
  private static final String SCRIPT = Path.of("src/test/python/append_and_check.py").toAbsolutePath().toString();
  private static final long ANSWER_S = 90;

  private final CommandRun process;

  private StockPythonClient(CommandRun process) {
    this.process = process;
  }

  /**
   * Starts one, if this machine has a Python.
   *
   * @param at HOST:PORT of a host's python entrance
   * @param list the name of a declared list that is empty
   */
  static Optional<StockPythonClient> start(String at, String list) throws IOException {
    Optional<PythonScript.Interpreter> python = PythonScript.newest();
    return python.isEmpty() ? Optional.empty() : Optional.of(new StockPythonClient(CommandRun.program(Path.of("."),
        Map.of(), List.of(python.get().program().toString(), SCRIPT, at, TestHost.KEY, list))));
  }

  /** Waits for the answer of a call that begins after this moment. @return how many items were acknowledged */
  long awaitAnswer() throws Exception {
    process.type("");
    String answer = process.awaitLine("", ANSWER_S);
    assertThat(answer).matches("\\d+ \\d+");
    return Long.parseLong(answer.split(" ")[0]);
  }

  @Override
  public void close() {
    process.close();
  }
}
