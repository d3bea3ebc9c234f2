package io.holdfast.actor.host;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.SchemaBudget;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The schemas that the cluster remembers, so that old code can read what newer code has stored. They are records in the
 * log of partition 0 and not an object, so no listing, count or quota includes them.
 *
 * <p>A host that has classes reports their schemas to the leader of that partition, and gets the records that it lacks.
 * It does so when its classes change, and every second. A host with a copy of the partition also takes the records from
 * its replay, so it has them before its first call. Thread-safe.
 */
final class SchemaRegistry {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.host.objects.SchemaRegistry");
  /** The levels of nesting that messages and exports may add to a schema. */
  private static final int LEVELS_AROUND = 8;
  private static final String NO_TERM = "the host is starting, or its cluster is changing its leader; try again in a "
      + "moment";
  private static final long LONGEST_WAIT_MS = 2_000;

  private record NewSchema(String name, Value schema) {
  }

  /** Is answered with the records that are later than these revisions. */
  @Message.Topic("schemas.exchange")
  private record ExchangeSchemas(DictValue revisions, List<NewSchema> unstored) implements Message<List<TypeSchemas>> {
  }

  @Message.Topic("schemas.stored")
  private record SchemasStored(TypeSchemas type) implements Message<Void> {
  }

  /** The log of one term, and the records for its snapshots, which include those that are not committed yet. */
  private record LedLog(Journal journal, Map<String, TypeSchemas> records, SchemaBudget budget) {
  }

  private final ActorClasses classes;
  private final Directory directory;
  private final Scheduler clock;
  private final Map<String, TypeSchemas> committed = new ConcurrentSkipListMap<>();
  private final AtomicInteger exchanges = new AtomicInteger(); // without an answer so far
  private final AtomicBoolean hasNews = new AtomicBoolean(); // a schema was noted after the latest exchange began
  private final AtomicInteger elections = new AtomicInteger(); // that this host has won in other partitions than 0
  private final AtomicInteger electionsCaughtUp = new AtomicInteger(); // those before the latest answered exchange
  private Future<?> catchingUp = Future.succeededFuture(); // guarded by this
  private volatile LedLog led; // null unless this host leads partition 0
  private boolean hasWarned; // on the core's thread

  SchemaRegistry(ActorClasses classes, Directory directory, Scheduler clock) {
    this.classes = classes;
    this.directory = directory;
    this.clock = clock;
    directory.answerAsLeader(ExchangeSchemas.class, partition -> (from, said) -> answer(said));
    directory.answer(SchemasStored.class, Message.notice((from, said) -> adopt(said.type)));
  }

  // ---------------------------------------------------------------- at every host

  /** Call this when the host can reach a leader. With partitions, the host may have had no records to replay. */
  Future<Void> open() {
    classes.schemas().whenNoted(this::report);
    look();
    return directory.partitions() == 1 ? Future.succeededFuture() : refresh();
  }

  /** Each exchange has all unstored schemas, so a thousand new types must not begin a thousand exchanges. */
  private void report() {
    hasNews.set(true);
    look();
  }

  /** Call this every second. */
  void look() {
    if (exchanges.get() == 0 && !classes.schemas().isEmpty()) {
      exchange();
    }
  }

  /** The next host of this Vert.x instance may have another journal. */
  void close() {
    classes.schemas().whenNoted(() -> { });
    committed.keySet().forEach(type -> {
      classes.schemas().remember(type, List.of());
      classes.storeVersion(type, 0);
    });
  }

  /** Fetches the records that this host lacks, but does not wait long for the leader. */
  Future<Void> refresh() {
    return clock.atMost(LONGEST_WAIT_MS, exchange());
  }

  /** This host begins to lead another partition than 0. It may have been cut off while a rollback began. */
  void mayHaveMissedRecords() {
    elections.incrementAndGet();
  }

  /** Completes when this host has the records that the cluster had at its latest election. */
  Future<?> whenCurrent() {
    return electionsCaughtUp.get() == elections.get() ? Future.succeededFuture()
        : catchUp().transform(answer -> answer.succeeded() ? whenCurrent()
            : Future.failedFuture(new HoldfastException.Unavailable("the call had no effect, because this host cannot "
                + "learn whether its type is rolled back (" + answer.cause().getMessage() + "); try again when "
                + "partition 0 has a leader")));
  }

  private synchronized Future<?> catchUp() {
    if (catchingUp.isComplete()) {
      catchingUp = exchange();
    }
    return catchingUp;
  }

  /** Answers with what this host knows if the leader does not answer soon. */
  Future<ActorSchemas> of(String name) {
    return refresh().map(current -> new ActorSchemas(
        classes.runningSchema(name).map(ClassSchema::toValue), known(name),
        Optional.of(committed(name).storedVersion()).filter(version -> version > 0)));
  }

  /** Returns the schemas that readers at this host use, the oldest first. */
  List<Value> known(String name) {
    return classes.schemas().of(name).stream().<Value>map(ClassSchema::toValue).toList();
  }

  Collection<TypeSchemas> all() {
    return committed.values();
  }

  TypeSchemas committed(String name) {
    return committed.getOrDefault(name, new TypeSchemas(name, 0, List.of(), 0));
  }

  Future<?> exchange() {
    hasNews.set(false);
    Map<Value, Value> revisions = new LinkedHashMap<>();
    committed.forEach((name, type) -> revisions.put(Value.of(name), Value.of(type.revision())));
    List<NewSchema> unstored = new ArrayList<>();
    classes.schemas().forEachUnstored((name, schema) -> unstored.add(new NewSchema(name, schema.toValue())));
    unstored.removeIf(own -> !canTravel(own.schema));
    exchanges.incrementAndGet();
    int won = elections.get();
    return clock.ask(() -> directory.askLeader(0, new ExchangeSchemas(new DictValue(revisions), unstored)))
        .andThen(answer -> {
          exchanges.decrementAndGet();
          if (answer.succeeded()) {
            answer.result().forEach(this::adopt);
            electionsCaughtUp.accumulateAndGet(won, Math::max);
          }
          if (hasNews.get()) {
            look();
          }
        });
  }

  private static boolean canTravel(Value schema) {
    Value nested = schema;
    for (int i = 0; i < LEVELS_AROUND; i++) {
      nested = Value.list(nested);
    }
    try {
      ValueJson.toBytes(nested);
      return true;
    } catch (MalformedValue tooDeep) {
      return false;
    }
  }

  /** Gives a committed record to the classes of this host, unless they have a later one. */
  synchronized void adopt(TypeSchemas type) {
    if (type.revision() <= committed(type.name()).revision()) {
      return;
    }
    List<ClassSchema> readable = new ArrayList<>();
    for (Value schema : type.schemas()) {
      try {
        readable.add(ClassSchema.parse(schema));
      } catch (RuntimeException unreadable) {
        log.warn("a remembered schema of '{}' cannot be read, so values that need it are declined; run the version of "
            + "Holdfast that has stored it", HoldfastException.shortened(type.name()));
      }
    }
    classes.schemas().remember(type.name(), readable);
    classes.storeVersion(type.name(), type.storedVersion());
    committed.put(type.name(), type);
  }

  // ---------------------------------------------------------------- at the leader, on the core's thread

  /** A term begins. Callable from any thread. */
  void lead(Journal ofTerm, Map<String, TypeSchemas> records) {
    SchemaBudget budget = new SchemaBudget();
    records.values().forEach(budget::put);
    led = new LedLog(ofTerm, records, budget);
  }

  /** The term has ended. Its journal refers to its objects, which must not stay in the heap. Thread-safe. */
  void follow() {
    led = null;
  }

  private Future<List<TypeSchemas>> answer(ExchangeSchemas asked) {
    LedLog term = led;
    List<Future<?>> stored = refusalOf(term) != null ? List.of() : asked.unstored.stream()
        .<Future<?>>map(own -> change(term, own.name, before -> with(before, own.schema, term.budget))).toList();
    return clock.atMost(LONGEST_WAIT_MS, Future.join(stored)).map(done -> committed.values().stream().filter(type ->
        !(asked.revisions.get(type.name()) instanceof IntValue known) || known.value() < type.revision()).toList());
  }

  /** Returns why no record can be stored now, or null. */
  String refusal() {
    return refusalOf(led);
  }

  private static String refusalOf(LedLog term) {
    return term == null ? NO_TERM : term.journal.refusal();
  }

  private TypeSchemas with(TypeSchemas before, Value schema, SchemaBudget budget) {
    String text = ValueJson.toText(schema); // in which the order of parameters counts
    if (before.schemas().stream().map(ValueJson::toText).anyMatch(text::equals)) {
      return before;
    }
    List<Value> schemas = new ArrayList<>(before.schemas());
    schemas.add(schema);
    int fewest = Math.min(schemas.size(), 4); // else the classes of one deployment could evict each other for ever
    for (; schemas.size() >= fewest; schemas.remove(0)) {
      TypeSchemas next = new TypeSchemas(before.name(), before.revision() + 1, List.copyOf(schemas),
          before.storedVersion(), before.downgraders());
      if (budget.fits(next)) {
        return next;
      }
    }
    if (!hasWarned) {
      hasWarned = true;
      log.warn("the schema of '{}' is not remembered, so older classes may decline its values. A cluster remembers {}; "
          + "to remove those of unused types, export the journal and import it without their lines", before.name(),
          SchemaBudget.LIMITS);
    }
    return before;
  }

  /** Stores the changed record, and completes when the other hosts have it. */
  Future<?> change(String name, UnaryOperator<TypeSchemas> change) {
    LedLog term = led;
    return term == null ? Future.failedFuture(new HoldfastException.Unavailable(NO_TERM)) : change(term, name, change);
  }

  private Future<?> change(LedLog term, String name, UnaryOperator<TypeSchemas> change) {
    // In a cluster without a log, a new leader has only the records that it has heard of.
    TypeSchemas before = term.records.getOrDefault(name, committed(name)).orLater(committed(name));
    TypeSchemas next = change.apply(before);
    if (next == before) {
      return Future.succeededFuture();
    }
    term.records.put(name, next); // before the journal: later snapshots must contain it
    term.budget.put(next);
    return clock.here(term.journal.append(next, Runnable::run)).compose(durable -> {
      adopt(next);
      return Future.join(directory.otherHosts().stream().map(host -> directory.ask(host, new SchemasStored(next)))
          .toList());
    });
  }
}
