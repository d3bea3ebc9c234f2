package io.holdfast.python;

import io.holdfast.kit.TestHost;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Processes of clients/python/holdfast/worker.py, attached to a served host. */
final class AttachedWorkers implements AutoCloseable {
  private static final Path WORKER = Path.of("clients/python/holdfast/worker.py").toAbsolutePath();
  private static final long START_S = 60;

  private final Process process;

  private AttachedWorkers(Process process) {
    this.process = process;
  }

  /**
   * Starts so many processes that run functions, and as many that have objects; one for a manager.
   *
   * @param code what they offer: a module of that directory, or MODULE:MANAGER
   */
  static AttachedWorkers start(String python, TestHost host, Path directory, String code, int processes)
      throws Exception {
    ProcessBuilder builder = new ProcessBuilder(python, WORKER.toString(), code, "--at", host.at("python"),
        "--authkey-file", host.keyFile(), "--processes", String.valueOf(processes)).directory(directory.toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT);
    AttachedWorkers workers = new AttachedWorkers(builder.start());
    BufferedReader said = workers.process.inputReader();
    int all = processes + (code.contains(":") ? 1 : processes);
    List<String> lines = CompletableFuture.supplyAsync(() -> firstLines(said, all))
        .completeOnTimeout(List.of(), START_S, TimeUnit.SECONDS).get();
    if (lines.size() < all || !lines.stream().allMatch(line -> line.startsWith("READY "))) {
      workers.close();
      throw new AssertionError(all + " workers of " + code + " said " + lines);
    }
    return workers;
  }

  private static List<String> firstLines(BufferedReader said, int count) {
    List<String> lines = new ArrayList<>();
    try {
      for (String line = said.readLine(); line != null; line = said.readLine()) {
        lines.add(line);
        if (lines.size() == count) {
          break;
        }
      }
    } catch (IOException e) {
      lines.add(e.toString());
    }
    return lines;
  }

  /** The processes that run code. */
  List<ProcessHandle> processes() {
    return process.children().toList();
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
