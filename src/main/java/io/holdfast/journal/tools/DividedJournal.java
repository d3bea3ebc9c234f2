package io.holdfast.journal.tools;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.JournalLock;
import io.holdfast.journal.files.JournalWalk;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.system.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first released version could divide a journal into several logs ({@code journal.shards}). A host unites them when
 * it starts: a new journal gets the records of all logs, one log after the other. No order between two logs matters,
 * because all records of an object are in one, and so are all of a session. The old files are kept beside it.
 */
@ApiStatus.Internal
public final class DividedJournal {
  private static final Logger log = LoggerFactory.getLogger(DividedJournal.class);

  private final Path directory;
  private final Path united;
  private final int logs;
  private final String node;
  private long numbers;

  private DividedJournal(Path directory, Path united, JsonNode file) {
    this.directory = directory;
    this.united = united;
    logs = JournalFile.logs(file);
    node = file.path("node").asText();
  }

  /** Unites the journal in that directory if it is divided. Blocks while it reads and writes all of it. */
  public static void unite(Path directory) throws IOException {
    Path united = directory.resolveSibling(directory.getFileName() + ".united");
    if (!Files.exists(directory) && Files.exists(united)) { // interrupted between the two moves
      DurableFiles.rename(united, directory);
    } else if (Files.exists(directory.resolve(JournalFile.NAME))) {
      JsonNode file = JournalFile.json(directory);
      if (JournalFile.logs(file) > 1) {
        new DividedJournal(directory, united, file).unite();
      }
    }
  }

  private void unite() throws IOException {
    Path old = directory.resolveSibling(directory.getFileName() + ".divided");
    if (Files.exists(old)) {
      throw new BadJournal("the journal in " + directory + " is divided into " + logs + " logs, which this version "
          + "unites. But " + old + " exists, where the old files are to be kept; move it away");
    }
    log.info("The journal in {} has {} logs; uniting them", directory, logs);
    try (JournalLock lock = JournalLock.take(directory)) {
      if (Files.exists(united)) {
        LogFiles.deleteAll(united); // of an interrupted attempt
      }
      write();
      if (!DurableFiles.canMoveOpenFiles(directory)) {
        lock.close(); // if another process takes it now, the next step fails
      }
      DurableFiles.rename(directory, old);
      DurableFiles.rename(united, directory);
    }
    log.info("The journal has one log now. The old files are in {}; delete them when you do not need them", old);
  }

  private void write() throws IOException {
    read(entry -> numbers = Math.max(numbers, entry.numbers()), record -> { });
    try (JournalBuilder out = JournalBuilder.begin(united, node, numbers)) {
      out.schema(SchemaFile.of(directory));
      read(entry -> { }, record -> {
        try {
          out.add(record);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
      out.finish();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void read(Consumer<Entry.Header> entries, Consumer<StoredRecord> records) throws IOException {
    for (int number = 0; number < logs; number++) {
      UUID group = new UUID(LogFiles.GROUP.getMostSignificantBits(), number);
      JournalWalk.replay(new LogFiles(directory, group), Long.MAX_VALUE, entries, records, read -> { });
    }
  }
}
