package io.holdfast.archive;

import io.holdfast.archive.ArchiveObserver.Progress;
import io.holdfast.archive.Round.Log;
import io.holdfast.archive.Round.Piece;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.files.SegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Downloads one backup as the directory of a journal, which the tools can read. No host can start with it. */
@ApiStatus.Internal
public final class ArchivedJournal {
  private final Archive archive;
  private final RestorePoint files;

  /** @throws DamagedFile if a manifest of the backup cannot be read */
  public ArchivedJournal(Archive archive, RoundName backup) throws IOException {
    this.archive = archive;
    files = archive.filesOf(archive.read(backup));
  }

  public int partitions() {
    return files.logs().size();
  }

  /**
   * @param directory an empty one for temporary files
   * @param node the id of the host that will have the data
   * @throws DamagedFile if a file of the backup cannot be read
   */
  public void download(Path directory, String node, ArchiveObserver observer) throws IOException {
    List<Path> targets = new ArrayList<>(); // in the order of the blobs
    for (int partition = 0; partition < partitions(); partition++) {
      Log log = files.logs().get(partition);
      Path journal = PartitionFiles.of(directory, partition);
      Path raft = new LogFiles(journal).directory();
      Files.createDirectories(raft.resolve("sm"));
      Files.createDirectories(raft.resolve("current"));
      JournalFile.alone(node, true).write(journal);
      if (log.snapshot() != null) {
        log.snapshot().parts().forEach(part -> targets.add(raft.resolve("sm")
            .resolve("snapshot." + log.snapshot().term() + "_" + log.snapshot().index())));
      }
      for (Piece piece : log.pieces()) {
        targets.add(raft.resolve("current").resolve(SegmentFile.closedName(piece.first(), piece.last())));
      }
      targets.add(journal.resolve(SchemaFile.NAME));
    }
    try (ParallelRequests<Blob, byte[]> blobs = archive.read(files.blobs().toList());
        Progress progress = observer.progress("downloaded", files.bytes())) {
      for (Path draft : targets) {
        byte[] bytes = blobs.next();
        Files.write(draft, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        progress.accept(bytes.length);
      }
    }
  }
}
