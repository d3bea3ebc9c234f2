package io.holdfast.journal.tools;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.JournalWalk;
import io.holdfast.journal.files.JournalWalk.Location;
import io.holdfast.journal.files.RecoverAdvice;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.ValueJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** Verifies every byte of one partition's journal: checksums, records, facts, and the numbers of the facts. */
@ApiStatus.Internal
public final class JournalCheck {
  private final StoppedJournal journal;
  private final Map<String, FactCodec> types;
  private final Map<String, Map<String, Map<String, String>>> schema;
  private final Predicate<Made> isStandIn;
  private final Consumer<String> problems;
  private final LongConsumer read;

  private final Set<String> sessions = new HashSet<>();
  private final Set<String> unknownTypes = new TreeSet<>();
  private long objects;
  private long facts;
  private long entries;
  private long bytes;
  private long found;
  private boolean lacksEnd;
  private boolean lacksEntries;
  private long reachable = -1; // the last entry at which the log can be cut; -1 until a problem needs it

  /**
   * The result of a check.
   *
   * @param objects the number of objects at the end
   * @param facts the number of facts in the log and in snapshots
   * @param sessions the number of sessions that can be resumed
   * @param entries the number of entries in logs and snapshots
   * @param bytes the size of all files that were read
   * @param problems the number of problems
   * @param unknownTypes the types whose classes are not known here; their facts were compared with the schema only
   */
  public record Summary(long objects, long facts, long sessions, long entries, long bytes, long problems,
      Set<String> unknownTypes) {
    /** Of two partitions together. */
    public Summary plus(Summary other) {
      Set<String> unknown = new TreeSet<>(unknownTypes);
      unknown.addAll(other.unknownTypes);
      return new Summary(objects + other.objects, facts + other.facts, sessions + other.sessions,
          entries + other.entries, bytes + other.bytes, problems + other.problems, unknown);
    }
  }

  /**
   * @param types the known types, with the codecs of their facts
   * @param isStandIn whether an object lives in a worker, so that no schema lists its type
   * @param problems receives each problem: where it is, what it is and what to do
   * @param read receives the number of bytes read so far
   */
  public JournalCheck(StoppedJournal journal, Map<String, FactCodec> types, Predicate<Made> isStandIn,
      Consumer<String> problems, LongConsumer read) throws IOException {
    this.journal = journal;
    this.types = types;
    this.schema = journal.schema();
    this.isStandIn = isStandIn;
    this.problems = problems;
    this.read = read;
  }

  public Summary run() {
    try {
      SchemaFile.requireReadable(journal.directory(), types);
    } catch (BadJournal e) {
      report(e.getMessage());
    } catch (IOException e) {
      report("the schema of " + journal.directory() + " cannot be read: " + e);
    }
    Checking checking = new Checking();
    try {
      Optional<String> missingEnd = journal.missingEnd().find();
      lacksEnd = missingEnd.isPresent();
      new JournalWalk(journal.files(), checking, this::read).go();
      if (lacksEnd) {
        lacksEntries = true;
        report(missingEnd.get() + "; restore the log from a backup, or accept the loss: " + recover(Long.MAX_VALUE));
      } else {
        journal.requireFiles();
      }
    } catch (BadJournal e) {
      report(e.getMessage());
    } catch (IOException | UncheckedIOException e) {
      report("the journal cannot be read (" + e + "); check the disk, or restore the journal from a backup");
    }
    checking.end();
    return new Summary(objects, facts, sessions.size(), entries, bytes, found, unknownTypes);
  }

  private void read(long count) {
    bytes += count;
    read.accept(count);
  }

  /** Whether the run has found that entries of the log are missing. No start repairs that. */
  public boolean lacksEntries() {
    return lacksEntries;
  }

  private String recoverBefore(Location at) {
    return recover(Math.max(0, at.index() - 1));
  }

  /** The log cannot be cut behind its first problem, so later problems get the same advice. */
  private String recover(long atMost) {
    try {
      reachable = reachable >= 0 ? reachable : journal.files().lastReachable();
      return RecoverAdvice.command(journal.files(), Math.min(atMost, reachable));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isNeeded(Path segment) {
    try {
      return journal.files().neededSegments().stream().anyMatch(each -> each.path().equals(segment));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void report(String what) {
    found++;
    problems.accept(what);
  }

  /** One incarnation of an object, as far as it has been read. */
  private static final class Incarnation {
    private final Made made; // null if its creation has not been read; then its end must follow
    private final Location from;
    private long next; // the number of its next fact
    private boolean inLog; // whether the log has a turn of it
    private boolean over;

    private Incarnation(Made made, Location from, long next) {
      this.made = made;
      this.from = from;
      this.next = next;
    }
  }

  /**
   * Checks, among other things, that the facts of each object are numbered without gaps. A snapshot is made while
   * objects change. So the log after it may repeat facts that the snapshot contains, or end an object that the snapshot
   * does not contain.
   */
  private final class Checking implements JournalWalk.Visitor {
    private final Map<Long, Incarnation> lives = new TreeMap<>();

    @Override
    public void entry(Location at, Entry.Header header) {
      entries++;
    }

    @Override
    public void problem(Location at, String what) {
      String next = at.inSnapshot()
          ? "restore this file from a backup: the log before it has been deleted"
          : !isNeeded(at.file()) ? "this file is no longer needed; the next start or snapshot deletes it"
          : "restore this file from a backup, or cut the log before it: "
          + (at.counts() ? recoverBefore(at) : recover(Long.MAX_VALUE));
      report(at + ": " + what + "; " + next);
    }

    @Override
    public void missing(Location at, String what) {
      lacksEntries = true;
      report(at.file() + ": " + what + "; restore the log from a backup, or accept the loss: "
          + recover(Long.MAX_VALUE));
    }

    @Override
    public void torn(Location at, String what) {
      if (!lacksEnd) {
        report(at + ": " + what + "; the host or the machine failed while writing it, so it was never "
            + "acknowledged: the next start copies it and cuts it off");
      }
    }

    @Override
    public void record(Location at, StoredRecord record) {
      if (!at.counts() || lacksEntries) { // after a gap, each history would seem broken
        return; // it could be decoded, which is enough
      }
      if (record instanceof Kept kept) {
        begin(at, kept.made(), kept.factNumber());
      } else if (record instanceof KeptFacts more) {
        facts(at, more.incarnation(), more.facts());
      } else if (record instanceof Made made) {
        begin(at, made, 0);
      } else if (record instanceof Turn turn) {
        turn(at, turn);
      } else if (record instanceof Dropped dropped) {
        end(dropped.incarnation());
      } else if (record instanceof SessionOpened opened) {
        sessions.add(opened.session());
      } else if (record instanceof SessionEnded ended) {
        sessions.remove(ended.session());
      }
    }

    private void begin(Location at, Made made, long factNumber) {
      lives.putIfAbsent(made.incarnation(), new Incarnation(made, at, factNumber + 1)); // it may be in the snapshot
      if (types.containsKey(made.type()) || isStandIn.test(made)) {
        return;
      }
      unknownTypes.add(made.type());
      if (!schema.containsKey(made.type())) {
        report(at + ", object '" + made.object() + "': schema.json does not list its type '"
            + made.type() + "'; restore schema.json from a backup");
      }
    }

    private void end(long incarnation) {
      Incarnation life = lives.get(incarnation);
      if (life != null) {
        life.over = true;
      }
    }

    private void turn(Location at, Turn turn) {
      long first = turn.firstNumber();
      Incarnation life = lives.computeIfAbsent(turn.incarnation(), unknown -> new Incarnation(null, at, first));
      String wrong = life.over ? "fact " + first + " follows the object's end"
          : life.inLog && first != life.next || first > life.next ? "fact " + first + " follows, but " + life.next
          + " is expected" : null;
      if (wrong != null) {
        report(at + ", object '" + name(life, turn.incarnation()) + "': " + wrong + "; the object will "
            + "be Broken: drop it, or cut the log before that: " + recoverBefore(at));
      }
      life.inLog = true;
      life.next = first + turn.facts().size();
      facts(at, turn.incarnation(), turn.facts());
    }

    private static String name(Incarnation life, long incarnation) {
      return life.made == null ? "#" + incarnation : life.made.object();
    }

    private void facts(Location at, long incarnation, List<byte[]> encoded) {
      facts += encoded.size();
      Incarnation life = lives.get(incarnation);
      if (life == null) {
        report(at + ", incarnation " + incarnation + ": it has facts of an object whose creation is "
            + "missing; restore this file from a backup");
        return;
      }
      for (byte[] fact : encoded) {
        try {
          requireReadable(life.made, fact);
          life.over |= FactCodec.isEnd(fact);
        } catch (MalformedValue | IllegalArgumentException e) {
          report(at + ", object '" + name(life, incarnation) + "': cannot read a fact: " + e.getMessage()
              + "; use the version of Holdfast and the classes that wrote it");
        }
      }
    }

    /** @throws MalformedValue if it is not a fact of that type */
    private void requireReadable(Made made, byte[] fact) {
      if (made != null && types.containsKey(made.type())) {
        types.get(made.type()).decode(fact);
      } else if (!(ValueJson.fromBytes(fact) instanceof ListValue list && list.items().size() == 2
          && list.items().get(0) instanceof StringValue name && list.items().get(1) instanceof DictValue)) {
        throw new MalformedValue("a fact must be a list of its name and its parts");
      } else if (made != null && schema.containsKey(made.type())
          && !schema.get(made.type()).containsKey(name.value())) {
        throw new MalformedValue("schema.json lists no fact '" + name.value() + "' for the type '" + made.type() + "'");
      }
    }

    /** Counts the objects that still exist. */
    void end() {
      lives.forEach((incarnation, life) -> {
        if (!life.over && life.made != null) {
          objects++;
        } else if (!life.over && !lacksEntries) {
          report(life.from + ", incarnation " + incarnation + ": it has facts of an object whose "
              + "creation is missing; restore the journal from a backup");
        }
      });
    }
  }
}
