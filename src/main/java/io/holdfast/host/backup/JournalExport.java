package io.holdfast.host.backup;

import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.host.backup.ExportRuns.Sink;
import io.holdfast.host.objects.ReplayedState;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.Scratch;
import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.Pauses;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.journal.tools.BestCopies;
import io.holdfast.journal.tools.BestCopies.Copy;
import io.holdfast.journal.tools.ExportLine;
import io.holdfast.journal.tools.ExportLine.AnswerLine;
import io.holdfast.journal.tools.ExportLine.DropLine;
import io.holdfast.journal.tools.ExportLine.EndLine;
import io.holdfast.journal.tools.ExportLine.FactLine;
import io.holdfast.journal.tools.ExportLine.HeaderLine;
import io.holdfast.journal.tools.ExportLine.ObjectLine;
import io.holdfast.journal.tools.ExportLine.PausedLine;
import io.holdfast.journal.tools.ExportLine.ProgressLine;
import io.holdfast.journal.tools.ExportLine.SchemasLine;
import io.holdfast.journal.tools.ExportLine.SessionLine;
import io.holdfast.journal.tools.ExportLine.TypeLine;
import io.holdfast.journal.tools.ExportWriter;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.model.call.Sender;
import io.holdfast.object.ObjectType;
import io.holdfast.system.WorkDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Writes the present state of a journal as lines of text, which do not tell how many partitions it had. It restores all
 * objects of one partition at a time, as a starting host does, and needs as much memory.
 */
@ApiStatus.Internal
public final class JournalExport {
  private final BestCopies copies;
  private final Collection<ObjectType> types;
  private final ExportWriter out;
  private final boolean withSessions;
  private final Set<String> without;

  // of all partitions that were read
  private final Map<String, Map<String, Map<String, String>>> schema = new TreeMap<>();
  private final Map<String, TypeSchemas> remembered = new TreeMap<>();
  private final Map<String, SessionOpened> sessions = new TreeMap<>();
  private final Set<CallNumber> drops = new TreeSet<>(
      Comparator.comparing(CallNumber::session).thenComparingLong(CallNumber::callId));
  private final Map<Long, String> senders = new HashMap<>(); // of the messages in outboxes, by their numbers
  private final Map<String, Long> floors = new HashMap<>(); // of sessions, also of those that have ended
  private Pauses pauses = Pauses.NONE;
  private long numbers;

  private long objects;
  private long facts;
  private long answers;

  /**
   * @param types the known types; objects of other types are exported as they were written
   * @param withSessions whether to export sessions, with their secrets and the answers kept for them
   * @param without the names of objects to leave out
   */
  public JournalExport(StoppedJournal journal, Collection<ObjectType> types, ExportWriter out, boolean withSessions,
      Set<String> without) throws IOException {
    this(new BestCopies(List.of(journal), Set.of()), types, out, withSessions, without);
  }

  /** As above, from the journals of several hosts of a cluster. */
  public JournalExport(BestCopies copies, Collection<ObjectType> types, ExportWriter out, boolean withSessions,
      Set<String> without) {
    this.copies = copies;
    this.types = types;
    this.out = out;
    this.withSessions = withSessions;
    this.without = without;
  }

  /**
   * Writes the export.
   *
   * @param read receives the number of bytes read from the journal so far
   * @param scratch for long queues and idle actors, and for the objects of several partitions until all are read
   * @throws BadJournal if the journal cannot be read or lacks partitions, or if an object cannot be restored from its
   *     changes
   */
  public EndLine run(LongConsumer read, Path scratch) throws IOException {
    try (WorkDirectory work = WorkDirectory.in(scratch);
        ScratchDirectory files = ScratchDirectory.temporary(work.path())) {
      List<Copy> all = copies.chosen();
      ReplayedState first = all.isEmpty() ? null : restore(all.get(0).journal(), read, files);
      copies.requireAll(first == null ? 1 : first.layout().count());
      if (all.size() == 1) {
        writeHead();
        give(first, this::write);
      } else {
        try (ExportRuns runs = new ExportRuns(work.path())) {
          for (Copy copy : all) {
            ReplayedState state = copy == all.get(0) ? first : restore(copy.journal(), read, files);
            runs.add(sink -> give(state, sink));
          }
          writeHead();
          runs.merge(this::write);
        }
      }
    } catch (Broken e) {
      throw new BadJournal(e.getMessage() + "; export with the classes that wrote it, or leave the object out "
          + "(--without NAME)", e);
    }
    EndLine end = new EndLine(objects, facts, sessions.size(), answers, drops.size());
    out.write(end);
    out.flush();
    return end;
  }

  // ---------------------------------------------------------------- one partition

  private ReplayedState restore(StoppedJournal partition, LongConsumer read, Scratch files) throws IOException {
    ReplayedState state = ReplayedState.withoutHost(types, files);
    numbers = Math.max(numbers, partition.replay(state.types().codecs(), state::replay, read));
    partition.schema().forEach((type, its) -> schema.merge(type, its, JournalExport::latestOf));
    state.typesOfObjects().forEach(type -> schema.putIfAbsent(type, Map.of())); // those registered after the start
    remembered.putAll(state.schemas());
    pauses = pauses.orLater(state.pauses());
    senders.putAll(state.senders(name -> !without.contains(name)));
    Stream.of(state.sessions().records(), state.sessions().recordsOfPartition()).flatMap(List::stream)
        .forEach(record -> {
          if (record instanceof SessionOpened opened && withSessions) {
            sessions.put(opened.session(), opened);
          } else if (record instanceof KeptDrop drop && sessions.containsKey(drop.caller().session())) {
            drops.add(drop.caller());
          } else if (record instanceof SessionFloor known && !(Sender.of(known.session()) instanceof Sender.Outbox)) {
            floors.merge(known.session(), known.floor(), Math::max); // a call of any object confirms earlier answers
          }
        });
    return state;
  }

  /** Hosts may have had different versions of a class. A fact only grows, unless its state has a later version. */
  private static Map<String, Map<String, String>> latestOf(Map<String, Map<String, String>> one,
      Map<String, Map<String, String>> other) {
    Comparator<Map<String, String>> byAge = Comparator.<Map<String, String>>comparingLong(fact ->
        Long.parseLong(fact.getOrDefault(FactCodec.STATE_VERSION, "0")))
        .thenComparingInt(fact -> fact.toString().length());
    Map<String, Map<String, String>> both = new LinkedHashMap<>(one);
    other.forEach((fact, components) -> both.merge(fact, components, BinaryOperator.maxBy(byAge)));
    return both;
  }

  /** Gives the lines of its objects, and forgets those. */
  private void give(ReplayedState state, Sink sink) throws IOException {
    try {
      state.give(name -> !without.contains(name), object -> {
        try {
          give(object, sink);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      state.close().toCompletionStage().toCompletableFuture().join();
    }
  }

  private void give(Captured object, Sink sink) throws IOException {
    sink.write(new ObjectLine(object.made(), object.factNumber()));
    List<ProgressLine> clients = IntStream.range(0, object.sessions().size())
        .mapToObj(place -> new ProgressLine(object.sessions().get(place), object.latest().get(place)))
        .filter(line -> !(Sender.of(line.progress().session()) instanceof Sender.Outbox))
        .sorted(Comparator.comparing(line -> line.progress().session())).toList();
    for (ProgressLine client : clients) {
      sink.write(client);
    }
    for (ProgressLine client : clients) {
      for (Answer answer : object.answers()) {
        if (answer.session().equals(client.progress().session()) && !client.progress().covers(answer.callId())
            && (withSessions || answer.removed() != null)) { // what it has removed goes back after the import
          requireKnownRemoval(object, answer);
          sink.write(new AnswerLine(answer, null));
        }
      }
    }
    for (Answer answer : object.answers().stream().filter(one -> Sender.of(one.session()) instanceof Sender.Outbox)
        .sorted(Comparator.comparingLong(Answer::callId)).toList()) {
      sink.write(new AnswerLine(new Answer(Sender.OWN_OUTBOX.session(), answer.callId(), answer.result(),
          answer.failure()), null));
    }
    object.encodeTo(fact -> sink.write(new FactLine(fact)));
  }

  /** Only the class of an object can say what the facts of a turn have removed. */
  private void requireKnownRemoval(Captured object, Answer answer) throws BadJournal {
    if (answer.removed() != null && answer.removed().count() > 0
        && answer.callId() >= floors.getOrDefault(answer.session(), 0L)) {
      throw new BadJournal("'" + object.made().object() + "' has given out an item that its client has not confirmed, "
          + "and only the class of the type " + object.made().type() + " can put it back; repeat the command with "
          + "--classpath and --deploy");
    }
  }

  // ---------------------------------------------------------------- when all are read

  private void writeHead() throws IOException {
    out.write(new HeaderLine(ExportLine.VERSION, copies.node(), numbers, withSessions));
    for (Map.Entry<String, Map<String, Map<String, String>>> type : schema.entrySet()) {
      out.write(new TypeLine(type.getKey(), type.getValue()));
    }
    for (TypeSchemas type : remembered.values()) {
      out.write(new SchemasLine(type));
    }
    for (Pauses.PausedName paused : pauses.names()) {
      out.write(new PausedLine(paused.name(), paused.wallMs()));
    }
    for (SessionOpened session : sessions.values()) {
      out.write(new SessionLine(session));
    }
    for (CallNumber drop : drops) {
      out.write(new DropLine(drop));
    }
  }

  /** Writes a line of an object, with what other partitions know about it. */
  private void write(ExportLine line) throws IOException {
    if (line instanceof ProgressLine client) {
      out.write(new ProgressLine(withHighestFloor(client.progress()), client.latest()));
    } else if (line instanceof AnswerLine answered) {
      write(answered.answer());
    } else {
      objects += line instanceof ObjectLine ? 1 : 0;
      facts += line instanceof FactLine ? 1 : 0;
      out.write(line);
    }
  }

  private Progress withHighestFloor(Progress progress) {
    long floor = floors.getOrDefault(progress.session(), 0L);
    long[] open = progress.open() == null ? new long[0]
        : Arrays.stream(progress.open()).filter(call -> call >= floor).toArray();
    return new Progress(progress.session(), Math.max(floor, progress.floor()), open.length == 0 ? null : open);
  }

  /** A message that is still in an outbox comes again, and would run again without its answer. */
  private void write(Answer answer) throws IOException {
    boolean isOfMessage = Sender.of(answer.session()) instanceof Sender.Outbox;
    String sender = isOfMessage ? senders.get(answer.callId()) : null;
    if (isOfMessage ? sender != null : answer.callId() >= floors.getOrDefault(answer.session(), 0L)) {
      answers++;
      out.write(new AnswerLine(answer, sender));
    }
  }
}
