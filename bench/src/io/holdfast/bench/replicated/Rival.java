package io.holdfast.bench.replicated;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The processes of one side: three servers, and at last their caller. The caller reads lines such as
 * {@code CHANGE 64 1000}, with the work, the calls in flight and the milliseconds. It answers each with its calls.
 */
final class Rival implements AutoCloseable {
  static final int MOST_CALLERS = 64;
  private static final String SLEEPS = "voluntary_ctxt_switches:";

  enum Work { CHANGE, READ }

  /** Calls a second, and what all processes use for one call. The compilers' time is a part of the processor time. */
  record Outcome(double rate, double cpuMicros, double compilerMicros, double wakeUps) {
  }

  /** Threads that have ended count only for the processor time. */
  private record Used(long cpuNanos, long compilerNanos, long wakeUps) {
  }

  private final List<Process> processes = new ArrayList<>();
  private long calledMillis;

  Process start(ProcessBuilder program) throws IOException {
    processes.add(program.start());
    return processes.getLast();
  }

  Process startJava(List<String> options, String main, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(ProcessHandle.current().info().command().orElse("java"), "-Xmx1g",
        "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
    command.addAll(options);
    command.add(main);
    command.addAll(List.of(arguments));
    return start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT));
  }

  static String lineOf(Process process) throws IOException {
    String line = process.inputReader().readLine();
    if (line == null) {
      throw new IOException("a process has ended; its error is above");
    }
    return line;
  }

  /** For how long this side has had calls. */
  long calledMillis() {
    return calledMillis;
  }

  Outcome round(Work work, int callers, long millis) throws IOException {
    Used before = used();
    long began = System.nanoTime();
    processes.getLast().outputWriter().append(work + " " + callers + " " + millis + "\n").flush();
    double calls = Long.parseLong(lineOf(processes.getLast()));
    long nanos = System.nanoTime() - began;
    Used after = used();
    calledMillis += millis;
    return new Outcome(calls * 1e9 / nanos, (after.cpuNanos - before.cpuNanos) / 1e3 / calls,
        Math.max(0, after.compilerNanos - before.compilerNanos) / 1e3 / calls,
        (after.wakeUps - before.wakeUps) / calls);
  }

  private Used used() throws IOException {
    long cpuNanos = 0;
    long compilerNanos = 0;
    long wakeUps = 0;
    for (Process process : processes) {
      cpuNanos += process.info().totalCpuDuration().orElseThrow(() -> new IOException("a process has ended")).toNanos();
      try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
        for (Path thread : threads.toList()) {
          try {
            String status = Files.readString(thread.resolve("status"));
            int at = status.indexOf("\n" + SLEEPS) + 1 + SLEEPS.length();
            wakeUps += Long.parseLong(status.substring(at, status.indexOf('\n', at)).trim());
            if (status.contains(" CompilerThre")) {
              compilerNanos += Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
            }
          } catch (IOException ended) {
            // it no longer counts
          }
        }
      }
    }
    return new Used(cpuNanos, compilerNanos, wakeUps);
  }

  @Override
  public void close() {
    processes.forEach(Process::destroyForcibly);
    processes.forEach(process -> process.onExit().join());
  }
}
