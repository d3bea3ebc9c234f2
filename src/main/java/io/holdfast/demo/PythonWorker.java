package io.holdfast.demo;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A worker that is a separate process. It runs {@code examples/python-manager/leases/worker.py}, an ordinary
 * multiprocessing program, which connects to the python entrance.
 */
final class PythonWorker implements Worker {
  private static final String SCRIPT = "worker.py";
  /** Runs the script. Windows cannot stop a process, so each byte of input holds back or releases its reports. */
  private static final String DRIVER = """
      import os, sys, threading, types
      script = types.ModuleType("worker")
      exec(os.environ["HOLDFAST_DEMO_SCRIPT"], vars(script))
      host, port = sys.argv[1].rsplit(":", 1)
      manager = script.JobManager(address=(host, int(port)), authkey=input().encode())
      manager.connect()
      jobs, reports, gate = manager.factor_jobs(), manager.factor_reports(), threading.Lock()

      def put(report):
          with gate:
              reports.put(report)

      def obey():
          while os.read(0, 1):
              with gate:
                  os.write(1, b"!")
                  os.read(0, 1)

      threading.Thread(target=obey, daemon=True).start()
      script.work(sys.argv[2], jobs, types.SimpleNamespace(put=put))
      """;

  private final String name;
  private final Process process;
  private final Vertx vertx;
  private final Future<Void> ended;

  private PythonWorker(String name, Process process, Vertx vertx) {
    this.name = name;
    this.process = process;
    this.vertx = vertx;
    ended = Future.<Process>fromCompletionStage(process.onExit(), vertx.getOrCreateContext()).mapEmpty();
  }

  /**
   * Starts a worker.
   *
   * @param python the interpreter, found on the PATH
   * @param at HOST:PORT of the python entrance
   * @param key its key; passed on standard input, so that other users cannot see it
   */
  static Future<PythonWorker> start(String name, Vertx vertx, String python, String at, String key) {
    return vertx.executeBlocking(() -> {
      // On Windows, the quotes in a program would not survive as an argument.
      ProcessBuilder command = new ProcessBuilder(python, "-c", "import os; exec(os.environ['HOLDFAST_DEMO'])", at,
          name).redirectError(ProcessBuilder.Redirect.DISCARD);
      command.environment().putAll(Map.of("HOLDFAST_DEMO", DRIVER, "HOLDFAST_DEMO_SCRIPT", script()));
      Process process = command.start();
      try {
        send(process, key + "\n");
      } catch (IOException endedAlready) {
        // the process has ended already, which is noticed later
      }
      return process;
    }, false).map(process -> new PythonWorker(name, process, vertx));
  }

  private static String script() {
    try (InputStream in = PythonWorker.class.getResourceAsStream(SCRIPT)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("the program has been packed without " + SCRIPT, e);
    }
  }

  /** Completes when the process has ended, on the context that started it. */
  Future<Void> ended() {
    return ended;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Future<Void> suspend() {
    return vertx.executeBlocking(() -> send(process, ".").getInputStream().read(), false)
        .otherwiseEmpty().mapEmpty(); // a process that has ended sends nothing more, either
  }

  @Override
  public void resume() {
    vertx.executeBlocking(() -> send(process, "."), false);
  }

  private static Process send(Process process, String input) throws IOException {
    process.outputWriter(StandardCharsets.US_ASCII).append(input).flush();
    return process;
  }

  @Override
  public void kill() {
    process.destroyForcibly(); // kill -9
  }

  @Override
  public Future<Void> stop() {
    process.destroy();
    return ended;
  }
}
