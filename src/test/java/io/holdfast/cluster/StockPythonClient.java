package io.holdfast.cluster;

import io.holdfast.kit.PythonScript;
import io.holdfast.kit.TestHost;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A program that uses a host through Python's own {@code multiprocessing.managers}. It appends to a list, one call
 * after another, and checks that the list has each item once. The first failure ends it.
 */
final class StockPythonClient implements AutoCloseable {
  private static final String SCRIPT = Path.of("src/test/python/append_and_check.py").toAbsolutePath().toString();
  private static final long ANSWER_S = 90;

  private final Process process;
  private final BufferedReader answers;
  private final BufferedWriter questions;

  private StockPythonClient(Process process) {
    this.process = process;
    answers = process.inputReader();
    questions = process.outputWriter();
  }

  /**
   * Starts one, if this machine has a Python.
   *
   * @param at HOST:PORT of a host's python entrance
   * @param list the name of a declared list that is empty
   */
  static Optional<StockPythonClient> start(String at, String list) throws IOException {
    Optional<PythonScript.Interpreter> python = PythonScript.newest();
    return python.isEmpty() ? Optional.empty() : Optional.of(new StockPythonClient(new ProcessBuilder(
        python.get().program().toString(), SCRIPT, at, TestHost.KEY, list)
        .redirectError(ProcessBuilder.Redirect.INHERIT).start()));
  }

  /** Waits for the answer of a call that begins after this moment. @return how many items were acknowledged */
  long awaitAnswer() throws Exception {
    questions.newLine();
    questions.flush();
    String answer = CompletableFuture.supplyAsync(() -> {
      try {
        return String.valueOf(answers.readLine());
      } catch (IOException e) {
        return e.toString();
      }
    }).get(ANSWER_S, TimeUnit.SECONDS);
    if (!answer.matches("\\d+ \\d+")) {
      throw new AssertionError("the Python client said '" + answer + "'; its errors are above");
    }
    return Long.parseLong(answer.split(" ")[0]);
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
