package io.holdfast.journal.tools;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.holdfast.journal.files.JournalWalk;
import io.holdfast.journal.files.JournalWalk.Location;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.format.StoredRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/** Describes the contents of a journal for people. */
@ApiStatus.Internal
public record JournalInspection(StoppedJournal journal) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The files, with the sizes, indexes and terms of snapshots and segments. */
  public ObjectNode files() throws IOException {
    LogFiles files = journal.files();
    ObjectNode json = JSON.createObjectNode().put("directory", files.directory().toString());
    if (journal.voters().size() > 1) {
      journal.voters().forEach(json.withArray("voters")::add);
    }
    for (Path snapshot : files.snapshots()) {
      TermIndex at = LogFiles.at(snapshot);
      json.withArray("snapshots").addObject().put("file", snapshot.getFileName().toString())
          .put("bytes", Files.size(snapshot)).put("term", at.getTerm()).put("index", at.getIndex());
    }
    for (SegmentFile segment : files.segments()) {
      json.withArray("segments").add(segment(segment));
    }
    return json;
  }

  private static ObjectNode segment(SegmentFile segment) throws IOException {
    long[] terms = {Long.MAX_VALUE, 0};
    SegmentFile.Scan scan = segment.scan(found -> {
      terms[0] = Math.min(terms[0], found.term());
      terms[1] = Math.max(terms[1], found.term());
    });
    ObjectNode json = JSON.createObjectNode().put("file", segment.path().getFileName().toString())
        .put("bytes", scan.end()).put("first", segment.first()).put("last", scan.lastIndex());
    if (terms[1] > 0) {
      json.put("first_term", terms[0]).put("last_term", terms[1]);
    }
    return scan.problem() == null ? json : json.put("problem", scan.problem());
  }

  /**
   * Which records to show.
   *
   * @param from only entries of the log from this index on; -1 for all entries, and for the snapshots, too
   * @param limit the most records to show
   * @param object only records of this object; null for all
   */
  public record Filter(long from, long limit, String object) {
  }

  /** Reads the records and their places. @param problems receives what cannot be read, and where */
  public void records(Filter filter, Consumer<ObjectNode> records, Consumer<String> problems) throws IOException {
    try {
      new JournalWalk(journal.files(), new Inspecting(filter, records, problems), bytes -> { }).go();
    } catch (Enough enough) {
      // the rest is not wanted
    }
  }

  private static final class Enough extends RuntimeException {
    private static final long serialVersionUID = 1;

    Enough() {
      super(null, null, false, false);
    }
  }

  private static final class Inspecting implements JournalWalk.Visitor {
    private final Filter filter;
    private final Consumer<ObjectNode> records;
    private final Consumer<String> problems;
    private final Map<Long, String> names = new HashMap<>();
    private long left;

    Inspecting(Filter filter, Consumer<ObjectNode> records, Consumer<String> problems) {
      this.filter = filter;
      left = filter.limit;
      this.records = records;
      this.problems = problems;
    }

    @Override
    public void record(Location at, StoredRecord record) {
      if (record.object() != null) {
        names.put(record.incarnation(), record.object());
      }
      String object = names.get(record.incarnation());
      if (filter.from >= 0 && (at.inSnapshot() || at.index() < filter.from)
          || filter.object != null && !filter.object.equals(object)) {
        return;
      }
      ObjectNode json = JSON.createObjectNode().put(at.inSnapshot() ? "snapshot" : "entry", at.index())
          .put("term", at.term());
      json.setAll(RecordJson.of(record, object));
      records.accept(json);
      if (--left == 0) {
        throw new Enough();
      }
    }

    @Override
    public void problem(Location at, String what) {
      problems.accept(at + ": " + what + "; run 'holdfast journal check' to see what to do");
    }

    @Override
    public void torn(Location at, String what) {
      problems.accept(at + ": " + what + "; the last entry is incomplete");
    }
  }
}
