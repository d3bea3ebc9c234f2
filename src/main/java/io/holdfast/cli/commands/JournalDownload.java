package io.holdfast.cli.commands;

import io.holdfast.archive.HostFiles;
import io.holdfast.cli.terminal.ReadingProgress;
import io.holdfast.host.HostOperations;
import io.holdfast.journal.JournalCopy;
import io.holdfast.server.settings.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Copies the journal of a running host to this machine, one piece after another.
 *
 * @param directory an empty directory, which gets the files
 */
record JournalDownload(HostOperations host, Path directory) {
  /** Blocks, so it must not run on an event loop. */
  void run(Terminal terminal) throws IOException {
    try (HostFiles source = new HostFiles(host)) {
      List<HostFiles.File> files = source.all().stream().filter(file -> !file.isRetained()).toList();
      try (ReadingProgress progress = JournalCommand.progress(terminal,
          files.stream().mapToLong(HostFiles.File::bytes).sum())) {
        for (HostFiles.File file : files) {
          try (OutputStream out = create(file.path())) {
            for (long at = 0; at < file.bytes(); at += JournalCopy.MOST_BYTES) {
              byte[] bytes = source.read(file, at, JournalCopy.MOST_BYTES);
              out.write(bytes);
              progress.accept(bytes.length);
            }
          }
        }
      }
    }
  }

  private OutputStream create(String name) throws IOException {
    Path path = directory.resolve(name).normalize();
    if (!path.startsWith(directory)) {
      throw new IOException("the host sent a file named '" + Terminal.oneLine(name) + "', which is outside of "
          + "a journal");
    }
    Files.createDirectories(path.getParent());
    return Files.newOutputStream(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }
}
