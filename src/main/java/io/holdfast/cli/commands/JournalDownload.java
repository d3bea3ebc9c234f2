package io.holdfast.cli.commands;

import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.Backup;
import io.holdfast.host.HostOperations.BackupFile;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;

/** Copies the journal of a running host to this machine, one piece after another. */
final class JournalDownload {
  private final HostOperations host;
  private final Path directory;

  /** @param directory an empty directory, which gets the files */
  JournalDownload(HostOperations host, Path directory) {
    this.host = host;
    this.directory = directory;
  }

  /** Blocks, so it must not run on an event loop. */
  void run(Terminal terminal) throws IOException {
    Backup backup = get(host.backup());
    LongConsumer progress = JournalCommand.progress(terminal,
        backup.files().stream().mapToLong(BackupFile::bytes).sum());
    long at = 0;
    for (BackupFile file : backup.files()) {
      long end = at + file.bytes();
      try (FileChannel out = create(file.path())) {
        while (at < end) {
          byte[] bytes = get(host.backupRead(backup.id(), at));
          if (bytes.length == 0 || bytes.length > end - at) {
            throw new IOException("the host sent " + bytes.length + " bytes of " + file.path() + ", but " + (end - at)
                + " are left");
          }
          at += bytes.length;
          progress.accept(bytes.length);
          ByteBuffer left = ByteBuffer.wrap(bytes);
          while (left.hasRemaining()) {
            out.write(left);
          }
        }
      }
    }
    get(host.backupRead(backup.id(), at)); // ends the backup
  }

  private FileChannel create(String name) throws IOException {
    Path path = directory.resolve(name).normalize();
    if (!path.startsWith(directory)) {
      throw new IOException("the host sent a file named '" + Terminal.oneLine(name) + "', which is outside of "
          + "a journal");
    }
    Files.createDirectories(path.getParent());
    return FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }

  private static <T> T get(Future<T> answer) {
    try {
      return answer.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException known ? known : e;
    }
  }
}
