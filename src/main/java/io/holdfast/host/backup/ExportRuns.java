package io.holdfast.host.backup;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.tools.ExportLine;
import io.holdfast.journal.tools.ExportLine.EndLine;
import io.holdfast.journal.tools.ExportLine.ObjectLine;
import io.holdfast.journal.tools.ExportReader;
import io.holdfast.journal.tools.ExportWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/** A merge sort on the disk: the objects of each partition go to a temporary file, and come back in one order. */
final class ExportRuns implements Closeable {
  /** Takes lines. */
  interface Sink {
    void write(ExportLine line) throws IOException;
  }

  /** Gives the lines of objects, sorted by their names. */
  interface Source {
    void giveTo(Sink sink) throws IOException;
  }

  /** The next object of a run. */
  private record Head(ObjectLine object, ExportReader rest) {
    String name() {
      return object.made().object();
    }
  }

  private final Path directory;
  private final List<Path> runs = new ArrayList<>();
  private final List<InputStream> open = new ArrayList<>();

  /** @param scratch gets a directory for the files, with mode 0700 */
  ExportRuns(Path scratch) throws IOException {
    directory = Files.createTempDirectory(scratch, ".holdfast-export-");
  }

  void add(Source objects) throws IOException {
    Path run = directory.resolve(runs.size() + ".jsonl");
    runs.add(run);
    try (OutputStream file = Files.newOutputStream(run)) {
      ExportWriter out = new ExportWriter(file);
      objects.giveTo(out::write);
      out.write(new EndLine(0, 0, 0, 0, 0));
      out.flush();
    }
  }

  /** @throws BadJournal if two runs have the same name */
  void merge(Sink sink) throws IOException {
    Queue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::name));
    for (Path run : runs) {
      open.add(Files.newInputStream(run));
      copyToNextObject(new ExportReader(open.get(open.size() - 1)), sink, heads);
    }
    while (!heads.isEmpty()) {
      Head first = heads.remove();
      if (!heads.isEmpty() && heads.element().name().equals(first.name())) {
        throw new BadJournal("two partitions have an object '" + first.name() + "'; leave it out (--without NAME)");
      }
      sink.write(first.object);
      copyToNextObject(first.rest, sink, heads);
    }
  }

  private static void copyToNextObject(ExportReader in, Sink sink, Queue<Head> heads) throws IOException {
    for (ExportLine line = in.next(); !(line instanceof EndLine); line = in.next()) {
      if (line instanceof ObjectLine next) {
        heads.add(new Head(next, in));
        return;
      }
      sink.write(line);
    }
  }

  @Override
  public void close() throws IOException {
    for (InputStream in : open) {
      in.close();
    }
    LogFiles.deleteAll(directory);
  }
}
