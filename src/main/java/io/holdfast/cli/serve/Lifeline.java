package io.holdfast.cli.serve;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A named pipe in the directory of a {@link PrivateHost}. The program has it open for writing while the host runs, so
 * exactly the children that it forks in that time inherit it. The pipe ends when all of them have.
 */
record Lifeline(InputStream pipe) {
  static final String FILE = "lifeline";

  /** Without a pipe, as on Windows, it has ended already. */
  static Lifeline in(Path directory) {
    Path file = directory.resolve(FILE);
    // Opening a pipe for reading waits for a writer, and the program may have died.
    try {
      FileChannel writer = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
      try (writer) {
        return new Lifeline(new FileInputStream(file.toFile()));
      }
    } catch (IOException none) {
      return new Lifeline(InputStream.nullInputStream());
    }
  }

  /** Blocks until no process has the pipe open for writing. */
  void awaitEnd() {
    try (pipe) {
      while (pipe.read() >= 0) {
        // nobody has a reason to write
      }
    } catch (IOException broken) {
      // that is an end, too
    }
  }

  void close() {
    try {
      pipe.close();
    } catch (IOException e) {
      // nothing was to be read
    }
  }
}
