package io.holdfast.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.Backup;
import io.holdfast.host.HostOperations.BackupFile;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.files.RetainedLog;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.files.SegmentFile;
import io.vertx.core.Future;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jetbrains.annotations.ApiStatus;

/** The files of a running host or cluster at one moment. Its methods block, so they must not run on an event loop. */
@ApiStatus.Internal
public final class HostFiles implements Closeable {
  /** A host ends a backup after this time, too. */
  private static final long LONGEST_ANSWER_S = 60;
  private static final long LONGEST_END_S = 5;

  private final HostOperations host;
  private final String id;
  private final List<File> files = new ArrayList<>();
  private long bytes;

  /**
   * @param path relative to the directory of the journal
   * @param offset where it begins among the bytes of all files
   */
  public record File(String path, long offset, long bytes) {
    Path name() {
      return Path.of(path.substring(path.lastIndexOf('/') + 1));
    }

    /** Whether the journal no longer needs it, and the host keeps it only for archives. */
    public boolean isRetained() {
      return path.endsWith(RetainedLog.DIRECTORY + "/" + name());
    }
  }

  /**
   * The files of one partition.
   *
   * @param snapshot null if it has none
   * @param segments of its log, the oldest first and without a gap
   */
  record Partition(File snapshot, List<File> segments, File schema) {
  }

  /** Has the host open its files. It closes them when they have not been read for a minute. */
  public HostFiles(HostOperations host) {
    this.host = host;
    Backup backup = await(host.backup());
    id = backup.id();
    for (BackupFile file : backup.files()) {
      files.add(new File(file.path(), bytes, file.bytes()));
      bytes += file.bytes();
    }
  }

  public List<File> all() {
    return files;
  }

  /** The id of the cluster. A host that is alone would begin one with its own id. */
  String cluster() throws IOException {
    JsonNode json = new ObjectMapper().readTree(read(named(JournalFile.NAME)));
    return json.path("cluster").asText(json.path("node").asText());
  }

  private File named(String path) throws IOException {
    return files.stream().filter(file -> file.path.equals(path)).findAny()
        .orElseThrow(() -> new IOException("the host has sent no " + path + "; use the same version of Holdfast"));
  }

  List<Partition> partitions() throws IOException {
    List<Partition> all = new ArrayList<>();
    for (long count = files.stream().filter(file -> file.name().endsWith(JournalFile.NAME)).count();
        all.size() < count;) {
      String prefix = PartitionFiles.prefix(all.size());
      List<File> own = files.stream().filter(file -> file.path.startsWith(prefix + "raft/")
          || file.path.startsWith(prefix + RetainedLog.DIRECTORY + "/")).toList();
      all.add(new Partition(own.stream().filter(file -> !SegmentFile.isOne(file.name())).findAny().orElse(null),
          joined(own.stream().filter(file -> SegmentFile.isOne(file.name())).toList()),
          named(prefix + SchemaFile.NAME)));
    }
    return all;
  }

  /** The segments of the log, and before them those retained ones that lead up to it. */
  private static List<File> joined(List<File> segments) {
    List<File> log = new ArrayList<>(segments.stream().filter(file -> !file.isRetained()).toList());
    for (File earlier : segments.stream().filter(File::isRetained)
        .sorted(Comparator.comparingLong(file -> -SegmentFile.of(file.name()).first())).toList()) {
      if (!log.isEmpty() && SegmentFile.of(earlier.name()).last() + 1 == SegmentFile.of(log.get(0).name()).first()) {
        log.add(0, earlier);
      }
    }
    return log;
  }

  byte[] read(File file) throws IOException {
    return read(file, 0, Store.MOST_BYTES);
  }

  /** Reads a file from an offset on: this many bytes, or up to its end. */
  public byte[] read(File file, long from, int most) throws IOException {
    byte[] all = new byte[(int) Math.min(most, file.bytes - from)];
    for (int at = 0; at < all.length;) {
      byte[] part = await(host.backupRead(id, file.offset + from + at));
      if (part.length == 0 || part.length > file.bytes - from - at) {
        throw new IOException("the host sent " + part.length + " bytes of " + file.path + ", but "
            + (file.bytes - from - at) + " are left");
      }
      System.arraycopy(part, 0, all, at, Math.min(part.length, all.length - at));
      at += part.length;
    }
    return all;
  }

  /** Lets the host close the files. If it does not hear this, it closes them a minute later. */
  @Override
  public void close() {
    await(host.backupRead(id, bytes).timeout(LONGEST_END_S, TimeUnit.SECONDS).otherwiseEmpty());
  }

  /** Waits for the answer of a call, and throws its error. */
  public static <T> T await(Future<T> answer) {
    try {
      return answer.toCompletionStage().toCompletableFuture().orTimeout(LONGEST_ANSWER_S, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof TimeoutException
          ? new Unavailable("the host has not answered for " + LONGEST_ANSWER_S + " s; see 'holdfast top'")
          : e.getCause() instanceof RuntimeException known ? known : e;
    }
  }
}
