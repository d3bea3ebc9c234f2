package io.holdfast.python;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.TestHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Processes of clients/python/holdfast/worker.py, attached to a served host. */
final class AttachedWorkers implements AutoCloseable {
  private static final Path WORKER = Path.of("clients/python/holdfast/worker.py").toAbsolutePath();

  private final CommandRun process;

  private AttachedWorkers(CommandRun process) {
    this.process = process;
  }

  /**
   * Starts so many processes that run functions, and as many that have objects; one for a manager.
   *
   * @param code what they offer: a module of that directory, or MODULE:MANAGER
   */
  static AttachedWorkers start(String python, TestHost host, Path directory, String code, int processes)
      throws Exception {
    CommandRun process = CommandRun.program(directory, Map.of(), List.of(python, WORKER.toString(), code,
        "--at", host.at("python"), "--authkey-file", host.keyFile(), "--processes", String.valueOf(processes)));
    try {
      for (int left = processes + (code.contains(":") ? 1 : processes); left > 0; left--) {
        assertThat(process.awaitLine("")).startsWith("READY ");
      }
    } catch (AssertionError notReady) {
      process.close();
      throw notReady;
    }
    return new AttachedWorkers(process);
  }

  /** The processes that run code. */
  List<ProcessHandle> processes() {
    return process.process().children().toList();
  }

  @Override
  public void close() {
    process.close();
  }
}
