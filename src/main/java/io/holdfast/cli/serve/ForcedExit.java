package io.holdfast.cli.serve;

import io.holdfast.server.settings.ExitCode;
import io.holdfast.server.settings.Terminal;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Ends a process whose start has run out of heap, unless it stops by itself in time. An orderly stop needs memory, and
 * waits for threads that may have died. This works with no free heap. For the journal, it is the same as a kill.
 */
final class ForcedExit implements Consumer<String> {
  private final Runtime jvm = Runtime.getRuntime();
  private final FileOutputStream standardError = new FileOutputStream(FileDescriptor.err); // unbuffered
  private final byte[] line = new byte[1_024];
  private final Terminal terminal;
  private final long graceNanos;

  ForcedExit(Terminal terminal, long graceNanos) {
    this.terminal = terminal;
    this.graceNanos = graceNanos;
    // These calls only load classes, which is impossible once the heap is full.
    jvm.removeShutdownHook(Thread.currentThread());
    write(0);
  }

  /**
   * Never returns.
   *
   * @param reason in ASCII
   */
  @Override
  public void accept(String reason) {
    try {
      long began = System.nanoTime();
      for (long left = graceNanos; left > 0; left = graceNanos - (System.nanoTime() - began)) {
        LockSupport.parkNanos(left);
      }
      terminal.say(reason);
    } catch (OutOfMemoryError e) {
      sayWithoutHeap(reason);
    } finally {
      jvm.halt(ExitCode.FAILED);
    }
  }

  private void sayWithoutHeap(String reason) {
    int length = 0;
    for (; length < reason.length() && length < line.length - 1; length++) {
      line[length] = (byte) reason.charAt(length);
    }
    line[length] = '\n';
    write(length + 1);
  }

  private void write(int length) {
    try {
      standardError.write(line, 0, length);
    } catch (IOException closed) {
      // only the exit code can report the failure
    }
  }
}
