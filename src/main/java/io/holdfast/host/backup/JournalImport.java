package io.holdfast.host.backup;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.objects.Extension;
import io.holdfast.host.objects.ReplayedState;
import io.holdfast.host.objects.SchemaBudget;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.MissingExtension;
import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.Pauses;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.tools.BadExport;
import io.holdfast.journal.tools.ClusterDirectories;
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
import io.holdfast.journal.tools.ExportReader;
import io.holdfast.journal.tools.JournalBuilder;
import io.holdfast.model.Names;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.Sender;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.ValueJson;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes a journal from an export. It checks every line, and applies the changes of objects whose types are known. The
 * journal becomes visible to hosts only when the whole export was imported.
 */
@ApiStatus.Internal
public final class JournalImport {
  /** The first host has a copy of each, and each copy has a dozen threads. */
  public static final int MOST_PARTITIONS = 128;
  private static final int LONGEST_SESSION = 200;
  private static final int LONGEST_SECRET = 1024;
  private static final int LONGEST_PAUSED_NAME = 512;

  private final Collection<ObjectType> types;
  private final ExportReader in;
  private final Map<String, Map<String, Map<String, String>>> schema = new TreeMap<>();
  private final Set<String> sessions = new HashSet<>();
  private final LongObjectMap<Boolean> incarnations = new LongObjectHashMap<>(16, 0.8f); // there may be millions
  private final OptionalLong wallMs;
  private final EarlierSessions earlier = new EarlierSessions(new SecureRandom());
  private NumberFloor floor; // null if the numbers stay
  private Pauses pauses = Pauses.NONE;
  private AdmittedClasses admitted; // null for all
  private HeaderLine header;
  private PartitionLayout layout;
  private JournalBuilder out;
  private ReplayedState state;

  // the object whose lines are being read
  private ObjectLine object; // null before the first
  private ObjectType type; // null if it is not known
  private final List<Progress> progress = new ArrayList<>();
  private final List<Long> latest = new ArrayList<>();
  private final List<Answer> kept = new ArrayList<>();
  private final Map<String, Long> latestMessages = new TreeMap<>(); // by their sessions
  private boolean begun; // it is in the journal: facts follow
  private ObjectRuntime applied; // null when its type is not known

  private String lastDrop = "";
  private long lastDropCall = -1;
  private String lastSession = "";
  private long objects;
  private long facts;
  private long answers;
  private long drops;

  /**
   * @param types the known types; the changes of other types are copied unchecked
   * @param wallMs the present time, if the export may be of an earlier one. Then numbers jump to a {@link NumberFloor},
   *     and the {@link EarlierSessions} end. Empty for a planned move, which keeps all numbers and sessions
   */
  public JournalImport(Collection<ObjectType> types, ExportReader in, OptionalLong wallMs) {
    this.types = types;
    this.in = in;
    this.wallMs = wallMs;
  }

  /** Makes the new host start with everything paused. Call this before the run. */
  public void pauseAll(long nowMs) {
    pauses = pauses.with(Pauses.ALL, true, nowMs);
  }

  /** Refuses the states that name other classes. Call this before the run, unless the host has written the export. */
  public void admitOnly(AdmittedClasses classes) {
    admitted = classes;
  }

  /** After the run: what the new host starts with, including the pauses in the export. */
  public Pauses pauses() {
    return pauses;
  }

  /** Where new numbers begin after the run; empty if they go on as exported. */
  public Optional<NumberFloor> floor() {
    return Optional.ofNullable(floor);
  }

  /**
   * Reads the export and makes the journal.
   *
   * @param directory where to make the journal, as in {@link JournalOptions#getDirectory}
   * @param partitions undivided, or from {@link #layoutOf} the same export
   * @throws BadExport if a line is wrong
   * @throws BadJournal if the journal cannot be made there
   */
  public EndLine run(Path directory, PartitionLayout partitions) throws IOException {
    layout = partitions;
    header = header(in);
    wallMs.ifPresent(now -> floor = NumberFloor.above(header.numbers(), now));
    long numbers = floor == null ? header.numbers() : floor.value();
    try (JournalBuilder builder = JournalBuilder.begin(directory, header.node(), numbers, layout);
        ScratchDirectory files = ScratchDirectory.temporary(builder.scratch())) {
      out = builder;
      state = ReplayedState.withoutHost(types, files);
      ExportLine line = types();
      line = schemas(line);
      line = readPauses(line);
      line = sessions(line);
      line = drops(line);
      while (!(line instanceof EndLine end)) {
        take(line);
        line = in.next();
      }
      endObject();
      EndLine counted = new EndLine(objects, facts, sessions.size(), answers, drops);
      if (!counted.equals(end)) {
        throw in.bad("lines are missing: the last line counts " + end + ", but there were " + counted);
      } else if (!in.atEnd()) {
        throw new BadExport(in.line() + 1, "nothing may follow the line {\"end\":…}");
      }
      if (wallMs.isPresent()) {
        for (StoredRecord ending : earlier.endings()) {
          out.add(ending);
        }
        out.madeAt(wallMs.getAsLong());
      }
      out.finish();
      return end;
    }
  }

  /**
   * Reads a whole export to decide where its objects go. The actors of a type spread, unless another object has a name
   * like theirs, which may be on any line.
   *
   * @param count from 2 to {@link #MOST_PARTITIONS}
   * @param cluster its id; null for that of the exported host, as when a host that was alone begins a cluster
   * @throws BadExport if a line is malformed
   */
  public static PartitionLayout layoutOf(ExportReader in, int count, String cluster) throws IOException {
    HeaderLine header = header(in);
    Map<String, Boolean> spreads = new HashMap<>();
    String ofOthers = null; // the names of a type follow one another
    for (ExportLine line = in.next(); !(line instanceof EndLine); line = in.next()) {
      String type = line instanceof ObjectLine object ? ActorNames.type(object.made().object()) : null;
      if (type != null && Extension.owns(((ObjectLine) line).made())) {
        spreads.putIfAbsent(type, !type.equals(ofOthers));
      } else if (type != null) {
        ofOthers = type;
        spreads.replace(type, false);
      }
    }
    return new PartitionLayout(1, cluster == null ? header.node() : cluster, count, ClusterDirectories.COPIES,
        header.numbers(), spreads, Set.of(), List.of(), List.of());
  }

  private static HeaderLine header(ExportReader in) throws IOException {
    if (!(in.next() instanceof HeaderLine first)) {
      throw in.bad("an export begins with the line {\"holdfast\":\"export\",…}");
    } else if (first.node().isEmpty() || first.node().length() > LONGEST_SESSION) {
      throw in.bad("'node' must be a text of 1 to " + LONGEST_SESSION + " characters");
    } else if (first.numbers() >= 1L << 53) {
      throw in.bad("'numbers' must be below 2^53");
    }
    return first;
  }

  private ExportLine types() throws IOException {
    ExportLine line = in.next();
    while (line instanceof TypeLine one) {
      if (schema.put(one.name(), one.facts()) != null) {
        throw in.bad("the type '" + one.name() + "' already has a line");
      }
      line = in.next();
    }
    state.types().codecs().forEach((name, codec) -> schema.put(name, JournalBuilder.schemaOf(codec)));
    out.schema(schema);
    return line;
  }

  private ExportLine schemas(ExportLine first) throws IOException {
    SchemaBudget budget = new SchemaBudget();
    ExportLine line = first;
    while (line instanceof SchemasLine known) {
      if (budget.has(known.type().name())) {
        throw in.bad("the schemas of this type already have a line");
      } else if (!budget.fits(known.type())) {
        throw in.bad("a host remembers " + SchemaBudget.LIMITS + "; remove the oldest schemas");
      }
      budget.put(known.type());
      out.add(known.type());
      line = in.next();
    }
    return line;
  }

  private ExportLine readPauses(ExportLine first) throws IOException {
    ExportLine line = first;
    while (line instanceof PausedLine paused) {
      pauses = pauses.with(paused.name(), true, paused.wallMs());
      if (pauses.areTooMany() || paused.name().length() > LONGEST_PAUSED_NAME || paused.wallMs() >= 1L << 53) {
        throw in.bad("at most " + Pauses.MOST + " names of up to " + LONGEST_PAUSED_NAME + " characters can be "
            + "paused, each with a 'time_ms' below 2^53; correct or remove this line");
      }
      line = in.next();
    }
    if (!pauses.names().isEmpty()) {
      out.addToEachPartition(pauses);
    }
    return line;
  }

  private ExportLine sessions(ExportLine first) throws IOException {
    ExportLine line = first;
    while (line instanceof SessionLine session) {
      String id = session.opened().session();
      if (id.compareTo(lastSession) <= 0 || id.length() > LONGEST_SESSION) {
        throw in.bad("the ids of sessions must be sorted, unique and at most " + LONGEST_SESSION + " characters long");
      } else if (session.opened().secret().length == 0 || session.opened().secret().length > LONGEST_SECRET) {
        throw in.bad("'secret' must have 1 to " + LONGEST_SECRET + " bytes");
      } else if (session.opened().leaseMs() == 0) {
        throw in.bad("'lease_ms' must be 1 or more, because a session without a lease ends with its host");
      }
      requireSessions();
      lastSession = id;
      sessions.add(id);
      earlier.read(session.opened());
      out.add(session.opened());
      line = in.next();
    }
    return line;
  }

  private void requireSessions() {
    if (!header.sessions()) {
      throw in.bad("the first line says that the export has no sessions, drops and answers");
    }
  }

  private ExportLine drops(ExportLine first) throws IOException {
    ExportLine line = first;
    while (line instanceof DropLine drop) {
      String id = drop.caller().session();
      int order = id.compareTo(lastDrop);
      if (!sessions.contains(id)) {
        throw in.bad("the session of this drop has no line of its own before");
      } else if (order < 0 || order == 0 && drop.caller().callId() <= lastDropCall) {
        throw in.bad("drops must be unique and sorted by session and call");
      }
      lastDrop = id;
      lastDropCall = drop.caller().callId();
      drops++;
      out.add(new KeptDrop(drop.caller()));
      line = in.next();
    }
    return line;
  }

  // ---------------------------------------------------------------- objects

  private void take(ExportLine line) throws IOException {
    if (line instanceof ObjectLine next) {
      begin(next);
    } else if (object == null || !(line instanceof FactLine) && begun
        || !(line instanceof FactLine || line instanceof ProgressLine || line instanceof AnswerLine)) {
      throw in.bad("this line is out of order; the order is: header, types, sessions, drops, then for each object its "
          + "own line, its progress, its answers and its facts");
    } else if (line instanceof ProgressLine progressed) {
      take(progressed);
    } else if (line instanceof AnswerLine answered && answered.sender() != null) {
      takeOfMessage(answered.answer(), answered.sender());
    } else if (line instanceof AnswerLine answered) {
      take(answered.answer());
    } else {
      take((FactLine) line);
    }
  }

  private void begin(ObjectLine next) throws IOException {
    Made made = next.made();
    try {
      Names.requireValid(made.object());
      if (Extension.owns(made)) {
        ActorNames.key(made.object());
      }
    } catch (BadArguments e) {
      throw in.bad(e.getMessage());
    }
    if (object != null && made.object().compareTo(object.made().object()) <= 0) {
      throw in.bad("objects must be unique and sorted by name, but '" + made.object() + "' follows '"
          + object.made().object() + "'");
    } else if (made.incarnation() < 1 || made.incarnation() > header.numbers()
        || incarnations.put(made.incarnation(), Boolean.TRUE) != null) {
      throw in.bad("'incarnation' must be unique, and 1 to 'numbers' of the first line, " + header.numbers());
    } else if (!schema.containsKey(made.type())) {
      throw in.bad("no type is called '" + made.type() + "'; name its class (--classpath, --deploy), or add its line "
          + "{\"type\":…}");
    }
    endObject();
    objects++;
    object = next;
    ObjectType known = !Extension.owns(made) ? state.types().of(made)
        : Extension.INSTALLED.storedType().orElseThrow(MissingExtension::new);
    type = known != null && known.canLast() ? known : null;
  }

  private void take(ProgressLine line) {
    Progress one = line.progress();
    if (!kept.isEmpty()) {
      throw in.bad("the progress of an object must come before its answers");
    } else if (one.session().isEmpty() || one.session().length() > LONGEST_SESSION
        || Sender.of(one.session()) instanceof Sender.Outbox
        || progress.stream().anyMatch(before -> before.session().equals(one.session()))) {
      throw in.bad("'progress' must be the id of a session, at most " + LONGEST_SESSION
          + " characters long and unique for the object");
    }
    progress.add(one);
    latest.add(line.latest());
  }

  private void take(Answer answer) {
    if (answer.removed() == null) {
      requireSessions();
    } else {
      answer.removed().facts().forEach(this::requireReadable);
    }
    if (progress.stream().noneMatch(one -> one.session().equals(answer.session()))) {
      throw in.bad("the session of this answer has no line {\"progress\":…} for this object");
    }
    answers++;
    kept.add(answer);
  }

  /** Keeps the answer in the session in which the message will come again. */
  private void takeOfMessage(Answer answer, String sender) {
    if (!answer.session().equals(Sender.OWN_OUTBOX.session())) {
      throw in.bad("only an answer in the session '" + Sender.OWN_OUTBOX.session() + "' has a 'sender'");
    }
    int from = layout.partitionOf(sender);
    String session = Sender.outbox(from, layout.partitionOf(object.made().object())).session();
    answers++;
    kept.add(new Answer(session, answer.callId(), answer.result(), answer.failure()));
    latestMessages.merge(session, answer.callId(), Math::max);
  }

  private void take(FactLine fact) throws IOException {
    beginFacts();
    facts++;
    requireReadable(fact.encoded());
    if (admitted != null) {
      admitted.refusalOf(fact.encoded(), Extension.owns(object.made())).ifPresent(why -> {
        throw in.bad(why);
      });
    }
    if (applied != null) {
      applied.replay(List.of(fact.encoded()));
      HoldfastException broken = applied.whyEnded();
      if (broken != null) {
        throw in.bad(broken.getMessage());
      }
    }
    earlier.readFact(object.made().incarnation(), fact.encoded());
    out.fact(floor != null && Extension.owns(object.made())
        ? Extension.INSTALLED.renumbered(fact.encoded(), floor.value()) : fact.encoded());
  }

  private void requireReadable(byte[] fact) {
    if (type == null) {
      String name = ((StringValue) ((ListValue) ValueJson.fromBytes(fact)).items().get(0)).value();
      Set<String> known = schema.get(object.made().type()).keySet(); // empty if the journal has not recorded them
      if (!known.isEmpty() && !known.contains(name)) {
        throw in.bad("the type '" + object.made().type() + "' has no fact '" + name + "'; known are " + known);
      }
      return;
    }
    try {
      type.facts().decode(fact);
    } catch (MalformedValue | IllegalArgumentException e) {
      throw in.bad("this is not a fact of type " + type.name() + ": " + e.getMessage());
    }
  }

  /** All that stands before its facts is there. */
  private void beginFacts() throws IOException {
    if (object == null || begun) {
      return;
    }
    begun = true;
    latestMessages.forEach((session, number) -> {
      progress.add(new Progress(session, 0, null));
      latest.add(number);
    });
    Kept whole = new Kept(object.made(), floor == null ? object.factNumber() : floor.factNumberOf(object),
        List.copyOf(progress), List.copyOf(latest), List.copyOf(kept));
    if (type != null) {
      try {
        applied = state.make(object.made(), type).runtime();
      } catch (RuntimeException | Error e) { // a user's constructor
        throw in.bad("the object '" + object.made().object() + "' cannot be made: " + e.getMessage());
      }
      applied.replay(whole);
    }
    earlier.read(whole);
    out.object(whole);
  }

  private void endObject() throws IOException {
    beginFacts();
    begun = false;
    if (applied != null) {
      if (floor != null && applied.ownNumbers() != null) {
        out.fact(type.facts().encode(applied.ownNumbers().factToSkipTo(floor.value())));
      }
      applied.discard();
    }
    applied = null;
    progress.clear();
    latest.clear();
    kept.clear();
    latestMessages.clear();
  }
}
